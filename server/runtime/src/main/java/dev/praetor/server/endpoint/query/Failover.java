package dev.praetor.server.endpoint.query;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryExecuteRemoteRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.query.PreparedQueryExecuteResponseBuilder;
import dev.praetor.model.query.QueryFailoverTarget;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tries a query's failover targets until one has instances of the service. Thread-safe. */
public final class Failover {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.prepared-query");

    /**
     * How long to wait for a target's response before the next one is queried too. Gossip needs far longer to detect a
     * hanging datacenter.
     */
    private static final Duration NEXT_TARGET_DELAY = Duration.ofSeconds(2);

    private final QuerySearch search;
    private final QueryOrder order;
    private final OtherDatacenters otherDatacenters;
    private final Timers timers;

    public Failover(QuerySearch search, QueryOrder order, OtherDatacenters otherDatacenters, Timers timers) {
        this.timers = timers;
        this.search = search;
        this.order = order;
        this.otherDatacenters = otherDatacenters;
    }

    /**
     * Returns the first response that has instances, or else the last response, which may be the local one. Fails if there are
     * no instances and a target could not be queried, because it may have some.
     *
     * @param local the local datacenter's empty response
     */
    Reply<PreparedQueryExecuteResponse> run(
            PreparedQuery query, PreparedQueryExecuteRequest request, PreparedQueryExecuteResponse local) {
        List<QueryFailoverTarget> targets =
                FailoverPlan.of(query.service().failover(), otherDatacenters.nearestFirst());
        AtomicReference<@Nullable RpcException> unqueried = new AtomicReference<>();
        return new StaggeredAttempts<>(
                        targets.size(),
                        position -> executeIn(query, request, targets.get(position))
                                .otherwise(cause -> {
                                    unqueried.compareAndSet(null, report(query, targets.get(position), cause));
                                    return Reply.failed(cause);
                                }),
                        Failover::hasInstances,
                        local,
                        timers,
                        NEXT_TARGET_DELAY)
                .run()
                .map(result -> {
                    RpcException failure = unqueried.get();
                    if (failure != null && !hasInstances(result.value())) {
                        throw failure;
                    }
                    return PreparedQueryExecuteResponseBuilder.from(result.value())
                            .failovers(result.attempts())
                            .build();
                });
    }

    /** Whether a response has instances, which ends the failover. */
    static boolean hasInstances(PreparedQueryExecuteResponse response) {
        return response.nodes() != null && !response.nodes().isEmpty();
    }

    /** Logs a target's failure, and returns the query's error, or {@code null} if the target has nothing for this caller. */
    private static @Nullable RpcException report(PreparedQuery query, QueryFailoverTarget target, Throwable failure) {
        LOG.warn(
                "Failed querying for service in datacenter: service={} target={} error={}",
                query.service().service(),
                target,
                failure.getMessage());
        ErrorCode code = ErrorCode.of(failure);
        return code.isDenial() || code == ErrorCode.NO_PATH_TO_DATACENTER
                ? null
                : new RpcException("No instances found, but failover target "
                        + GoQuote.quote(target.peer().isEmpty() ? target.datacenter() : target.peer())
                        + " could not be queried; try again later");
    }

    private Reply<PreparedQueryExecuteResponse> executeIn(
            PreparedQuery query, PreparedQueryExecuteRequest request, QueryFailoverTarget target) {
        PreparedQuery targetQuery = PreparedQueryBuilder.from(query)
                .service(ServiceQueryBuilder.from(query.service())
                        .peer(target.peer())
                        .build())
                .build();
        if (target.peer().isEmpty()) {
            return otherDatacenters.execute(new PreparedQueryExecuteRemoteRequest(
                    target.datacenter(), targetQuery, request.limit(), request.connect(), request.options()));
        }
        return search.run(targetQuery, request.connect(), request.options().token())
                .map(response -> PreparedQueryExecuteResponseBuilder.from(response.value())
                        .nodes(order.shuffled(response.value().nodes(), request.limit()))
                        .build());
    }
}
