package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.follow.FollowRequest;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.follow.Overlap;
import dev.praetor.model.request.HealthFilter;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.HistoryMethods;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a server sends to another agent for an event stream of a service. */
final class FollowedInstancesTest {

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    private void register(int node, String status) {
        acl.asRoot(CatalogMethods.REGISTER, """
            'Node': 'n%02d', 'Address': '127.0.0.1', 'Service': {'Service': 'web'},
            'Check': {'CheckID': 'c', 'Status': '%s', 'ServiceID': 'web'}
            """.formatted(node, status));
    }

    private FollowResponse follow(long index, String permissions, @Nullable Boolean omitRuns) {
        ServiceSpecificRequest web = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .healthFilterType(HealthFilter.ONLY_PASSING)
                .build();
        QueryOptions options = new QueryOptionsBuilder()
                .token(AclServer.ROOT)
                .minQueryIndex(index)
                .build();
        return acl.server.call(
                HistoryMethods.FOLLOW,
                new FollowRequest("", FollowTarget.of(web), index, permissions, index != 0, omitRuns, 0, options));
    }

    @Test
    void changesBetweenTwoQueriesAreSentWithoutTheOtherInstances() {
        for (int node = 0; node < 40; node++) {
            register(node, node == 1 || node == 38 ? "critical" : "passing");
        }
        FollowResponse first = follow(0, "", true);
        long index = first.meta().index();
        register(1, "passing");
        register(20, "critical");
        register(38, "passing");

        FollowResponse change = follow(index, first.permissions(), true);
        FollowResponse forOlderAgent = follow(index, first.permissions(), null);

        assertThat(change.nodes()).extracting(each -> each.node().node()).containsExactly("n01", "n38");
        assertThat(forOlderAgent.overlap()).isEqualTo(Overlap.NONE);
        assertThat(change.overlap().splice(first.nodes(), change.nodes()))
                .hasSize(39)
                .isEqualTo(forOlderAgent.nodes());
        assertThat(follow(index, "other permissions", true).nodes()).hasSize(39);
    }

    @Test
    void anyResultCanBeRebuiltFromItsChangedRows() {
        Random random = new Random(Seed.VALUE);
        List<String> before = List.of();
        for (int round = 0; round < 500; round++) {
            List<String> after = IntStream.range(0, 10)
                    .filter(_ -> random.nextInt(5) > 0)
                    .mapToObj(name -> name + ":" + random.nextInt(6) / 5)
                    .toList();
            Overlap overlap = Overlap.withRuns(before, after, row -> row.substring(0, 1));
            assertThat(overlap.middle(after)).noneMatch(before::contains);
            assertThat(overlap.splice(before, overlap.middle(after))).isEqualTo(after);
            before = after;
        }
    }
}
