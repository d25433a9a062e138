package dev.praetor.server.endpoint.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequestCodec;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.model.query.PreparedQueryExecuteResponseCodec;
import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.protocol.RpcException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverTest {
    /** Two datacenters, of which the first fails. */
    private record Remotes(String error, int instances) implements OtherDatacenters {
        @Override
        public List<String> nearestFirst() {
            return List.of("dc2", "dc3");
        }

        @Override
        public Reply<PreparedQueryExecuteResponse> execute(PreparedQueryExecuteRemoteRequest request) {
            return request.datacenter().equals("dc2")
                    ? Reply.failed(RpcException.received(error))
                    : Reply.of(new PreparedQueryExecuteResponseBuilder()
                            .nodes(Collections.nCopies(instances, CheckServiceNodeCodec.ZERO))
                            .build());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "EOF, 0, \"dc2\" could not be queried",
        "No cluster leader, 0, \"dc2\" could not be queried",
        "EOF, 1, 1 instances",
        "ACL not found, 0, 0 instances",
        "No path to datacenter, 0, 0 instances"
    })
    void resultIsEmptyOnlyIfEveryTargetResponded(String error, int instances, String expected)
            throws InterruptedException {
        PreparedQuery query = new PreparedQueryBuilder()
                .service(new ServiceQueryBuilder()
                        .failover(new QueryFailoverOptions(2, null, null))
                        .build())
                .build();
        // Only peers need the local search and order.
        Failover failover =
                new Failover(null, null, new Remotes(error, instances), new ManualTimers(new ManualClock()));
        Outcome<String> outcome = failover.run(
                        query, PreparedQueryExecuteRequestCodec.ZERO, PreparedQueryExecuteResponseCodec.ZERO)
                .map(response -> response.nodes().size() + " instances")
                .otherwise(cause -> Reply.of(cause.getMessage()))
                .awaitOutcome();
        assertThat(((Outcome.Success<String>) outcome).value()).contains(expected);
    }
}
