package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryMetaBuilder;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MethodRouter;
import dev.praetor.protocol.MethodRouter.Handler;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SharedQueriesTest {

    private record Sent(QueryOptions options, PendingReply<RpcResponse<Object>> reply) {}

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<Sent> sent = new ArrayList<>();
    private final List<Object> results = new ArrayList<>();
    private final Handler<ServiceSpecificRequest, IndexedCheckServiceNodes> shared = new SharedQueries<>(
            new MethodRouter(this::send).handlerOf(HealthMethods.SERVICE_NODES), _ -> true, QueryTimes.DEFAULT, clock);
    private int cancellations;

    @SuppressWarnings("unchecked")
    private <Q, R> Reply<RpcResponse<R>> send(Method<Q, R> method, Q request, Caller caller) {
        PendingReply<RpcResponse<Object>> reply = new PendingReply<>(() -> cancellations++);
        sent.add(new Sent(method.routing().optionsOf(request), reply));
        return (Reply<RpcResponse<R>>) (Reply<?>) reply;
    }

    private static QueryOptionsBuilder waiting(int seconds) {
        return new QueryOptionsBuilder().minQueryIndex(5).maxQueryTime(Duration.ofSeconds(seconds));
    }

    private Reply<?> watch(QueryOptionsBuilder options) {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .serviceName("web")
                .options(options.build())
                .build();
        Reply<Long> reply = shared.call(request, Caller.SELF)
                .map(response -> response.value().meta().index());
        reply.whenDone(outcome -> results.add(outcome instanceof Outcome.Success<Long>(Long index) ? index : "failed"));
        return reply;
    }

    private void respond(long index) {
        QueryMeta meta = new QueryMetaBuilder().index(index).build();
        sent.removeFirst()
                .reply()
                .succeed(new RpcResponse<>(new IndexedCheckServiceNodes(List.of(), meta), Encodings.NONE));
    }

    @Test
    void identicalWatchersShareAResultOrAFailure() {
        watch(waiting(60));
        watch(waiting(90));
        respond(6);
        watch(waiting(60));
        watch(waiting(60));
        sent.removeFirst().reply().fail(new RpcException("No cluster leader"));
        assertThat(results).containsExactly(6L, 6L, "failed", "failed");
        assertThat(sent).isEmpty();
    }

    @Test
    void otherQueriesGetTheirOwnRpc() {
        watch(waiting(60));
        watch(waiting(1));
        watch(waiting(60).token("other"));
        watch(waiting(60).minQueryIndex(4));
        for (int count = 0; count < 2; count++) {
            watch(waiting(60).requireConsistent(true));
            watch(waiting(60).minQueryIndex(0));
        }
        assertThat(sent).hasSize(8);
    }

    @Test
    void lateWatchersWaitTheirFullTime() {
        watch(waiting(60));
        timers.advance(Duration.ofSeconds(20));
        watch(waiting(90));
        watch(waiting(60));
        timers.advance(Duration.ofSeconds(40));
        respond(5);
        assertThat(results).containsExactly(5L);
        assertThat(sent).extracting(each -> each.options().maxQueryTime()).containsExactly(Duration.ofSeconds(20));

        // A change of permissions wakes a query early, at the same index.
        respond(5);
        assertThat(results).hasSize(3);
    }

    @Test
    void theTimeoutOfAServerThatIsBehindDoesNotWakeLateWatchers() {
        watch(waiting(60));
        watch(waiting(90));
        timers.advance(Duration.ofSeconds(60));
        respond(4);
        assertThat(results).containsExactly(4L);

        // An early response is no timeout, whatever its index.
        respond(3);
        assertThat(results).containsExactly(4L, 3L);
    }

    @Test
    void theRpcEndsWithItsLastWatcher() {
        Reply<?> first = watch(waiting(60));
        Reply<?> second = watch(waiting(60));
        first.cancel();
        assertThat(cancellations).isZero();
        second.cancel();
        assertThat(cancellations).isOne();
        watch(waiting(60));
        assertThat(sent).hasSize(2);
    }
}
