package dev.praetor.agent.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The agent cache with a manual clock (semantics.md, end of section 1). The test query returns a single number, which
 * is also its index.
 */
class AgentCacheTest {

    private static final Duration TICK = Duration.ofMillis(10);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final RecordingRouter router = new RecordingRouter();
    private final AgentCache cache = new AgentCache(router, clock, timers, new Random(1), 2);

    /** A pending RPC. */
    private static final class Call {
        private final QueryOptions options;
        private boolean cancelled;
        private final PendingReply<RpcResponse<List<String>>> reply = new PendingReply<>(() -> cancelled = true);

        private Call(QueryOptions options) {
            this.options = options;
        }

        private void succeed(long index) {
            reply.succeed(new RpcResponse<>(List.of(Long.toString(index)), Encodings.NONE));
        }

        private void fail(String message) {
            reply.fail(RpcException.received(message));
        }
    }

    /** Records RPCs. */
    private static final class RecordingRouter implements Router {
        private final List<Call> calls = new ArrayList<>();

        @Override
        @SuppressWarnings("unchecked") // the only method under test returns a list of strings
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            Call call = new Call(((DatacentersRequest) request).options());
            calls.add(call);
            return (Reply<RpcResponse<R>>) (Reply<?>) call.reply;
        }

        private Call last() {
            return calls.getLast();
        }
    }

    private static CacheRequest<DatacentersRequest, List<String>> refreshed(String variant) {
        return CacheRequest.refreshed(
                CatalogMethods.LIST_DATACENTERS,
                DatacentersRequest::new,
                list -> Long.parseLong(list.getFirst()),
                variant);
    }

    private static final CacheRequest<DatacentersRequest, List<String>> SIMPLE =
            CacheRequest.simple(CatalogMethods.LIST_DATACENTERS, DatacentersRequest::new);

    private static QueryOptions options() {
        return new QueryOptionsBuilder().useCache(true).build();
    }

    private static QueryOptions blockingOptions(long index, Duration wait) {
        return QueryOptionsBuilder.from(options())
                .minQueryIndex(index)
                .maxQueryTime(wait)
                .build();
    }

    private Reply<String> reply(
            CacheRequest<DatacentersRequest, List<String>> request, QueryOptions options, String token) {
        return cache.read(
                        request, QueryOptionsBuilder.from(options).token(token).build())
                .map(cached -> (cached.hit() ? "hit " : "miss ")
                        + cached.response().value().getFirst() + " age " + cached.ageSeconds());
    }

    private AtomicReference<String> read(
            CacheRequest<DatacentersRequest, List<String>> request, QueryOptions options, String token) {
        AtomicReference<String> result = new AtomicReference<>("pending");
        reply(request, options, token)
                .whenDone(outcome -> result.set(
                        switch (outcome) {
                            case Outcome.Success<String>(String value) -> value;
                            case Outcome.Failure<String>(Throwable cause) -> "failed: " + cause.getMessage();
                        }));
        return result;
    }

    private AtomicReference<String> read(String variant) {
        return read(refreshed(variant), options(), "");
    }

    private void fill(String variant, long index) {
        read(variant);
        router.last().succeed(index);
        timers.advance(TICK);
    }

    @Test
    void missesThenHits() {
        AtomicReference<String> first = read("a");
        AtomicReference<String> second = read("a");
        assertThat(router.calls).hasSize(1);
        router.last().succeed(5);
        assertThat(first).hasValue("miss 5 age 0");
        assertThat(second).hasValue("miss 5 age 0");
        assertThat(read("a")).hasValue("hit 5 age 0");
    }

    @Test
    void refreshesAnEntryWithABlockingQuery() {
        fill("a", 5);
        assertThat(router.last().options.minQueryIndex()).isEqualTo(5);
        assertThat(router.last().options.maxQueryTime()).isEqualTo(Duration.ofMinutes(10));
        router.last().succeed(8);
        assertThat(read("a")).hasValue("hit 8 age 0");
    }

    @Test
    void ignoresCacheControlForBackgroundRefreshedEntries() {
        fill("a", 5);
        QueryOptions strict =
                QueryOptionsBuilder.from(options()).mustRevalidate(true).build();
        assertThat(read(refreshed("a"), strict, "")).hasValue("hit 5 age 0");
    }

    @Test
    void cachesPerTokenExceptForSimpleQueries() {
        fill("a", 5);
        assertThat(read(refreshed("a"), options(), "other")).hasValue("pending");
        assertThat(router.last().options.token()).isEqualTo("other");
        read(SIMPLE, options(), "one");
        router.last().succeed(1);
        assertThat(read(SIMPLE, options(), "two")).hasValue("hit 1 age 0");
    }

    @Test
    void makesABlockingReaderWaitForALaterIndex() {
        fill("a", 5);
        assertThat(read(refreshed("a"), blockingOptions(4, Duration.ofSeconds(9)), ""))
                .hasValue("hit 5 age 0");
        AtomicReference<String> waiting = read(refreshed("a"), blockingOptions(5, Duration.ofSeconds(9)), "");
        assertThat(waiting).hasValue("pending");
        router.last().succeed(6);
        assertThat(waiting).hasValue("miss 6 age 0");
    }

    @Test
    void returnsTheCurrentResultWhenABlockingQueryTimesOut() {
        fill("a", 5);
        AtomicReference<String> waiting = read(refreshed("a"), blockingOptions(5, Duration.ofSeconds(9)), "");
        timers.advance(Duration.ofSeconds(8));
        assertThat(waiting).hasValue("pending");
        timers.advance(Duration.ofSeconds(1));
        assertThat(waiting).hasValue("miss 5 age 0");
    }

    @Test
    void agesAndBacksOffWhileTheServerIsUnavailable() {
        fill("a", 5);
        router.last().fail("No cluster leader");
        int before = router.calls.size();
        assertThat(read("a")).hasValue("hit 5 age 0");
        timers.advance(Duration.ofMillis(999));
        assertThat(router.calls).hasSize(before);
        timers.advance(Duration.ofMillis(501));
        assertThat(router.calls).hasSize(before + 1);
        timers.advance(Duration.ofMillis(1500));
        assertThat(read("a")).hasValue("hit 5 age 3");
        router.last().succeed(6);
        assertThat(read("a")).hasValue("hit 6 age 0");
    }

    @Test
    void doesNotSpinWhenBlockingQueriesReturnImmediately() {
        fill("a", 5);
        for (int round = 0; round < 3; round++) {
            int before = router.calls.size();
            router.last().succeed(5);
            timers.advance(Duration.ofMillis(900));
            assertThat(router.calls).hasSize(before);
            timers.advance(Duration.ofMillis(700));
            assertThat(router.calls).hasSize(before + 1);
        }
    }

    @Test
    void takesALowerIndexOnlyFromTheLeader() {
        fill("a", 29);
        router.last().succeed(28);
        assertThat(router.last().options.requireConsistent()).isTrue();
        router.last().fail("No cluster leader");
        assertThat(read("a")).hasValue("hit 29 age 0");

        timers.advance(Duration.ofSeconds(2));
        router.last().succeed(28);
        assertThat(read("a")).hasValue("hit 29 age 2");
        router.last().succeed(7);
        assertThat(read("a")).hasValue("hit 7 age 0");
    }

    @Test
    void doesNotCacheFailures() {
        AtomicReference<String> first = read("a");
        router.last().fail("No path to datacenter");
        assertThat(first).hasValue("failed: No path to datacenter");
        assertThat(cache.size()).isZero();
        assertThat(read("a")).hasValue("pending");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ACL not found", ErrorMessages.TOKEN_UNVERIFIED})
    void discardsAResponseWhenTheTokenLosesAccess(String error) {
        fill("a", 5);
        router.last().fail(error);
        assertThat(cache.size()).isZero();
        assertThat(read("a")).hasValue("pending");
    }

    @Test
    void cancelsTheBackgroundReadOfAnEntryUnusedForThreeDays() {
        fill("a", 5);
        timers.advance(Duration.ofHours(71));
        assertThat(read("a")).hasValue("hit 5 age 0");
        timers.advance(Duration.ofHours(71));
        assertThat(cache.size()).isEqualTo(1);
        timers.advance(Duration.ofHours(2));
        assertThat(cache.size()).isZero();
        assertThat(router.last().cancelled).isTrue();
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void evictsTheLeastRecentlyUsedEntry() {
        fill("a", 5);
        Call background = router.last();
        fill("b", 6);
        fill("c", 7);
        assertThat(cache.size()).isEqualTo(2);
        assertThat(background.cancelled).isTrue();
        assertThat(read("b")).hasValue("hit 6 age 0");
        assertThat(read("a")).hasValue("pending");
    }

    @Test
    void bypassesTheCacheWhenAllEntriesHaveWaiters() {
        read("a");
        read("b");
        AtomicReference<String> third = read(refreshed("c"), blockingOptions(3, Duration.ofSeconds(9)), "");
        assertThat(cache.size()).isEqualTo(2);
        assertThat(router.last().options.minQueryIndex()).isEqualTo(3);
        router.last().succeed(4);
        assertThat(third).hasValue("miss 4 age 0");
    }

    @Test
    void releasesACancelledReader() {
        fill("a", 5);
        int before = timers.waiting();
        Reply<String> waiting = reply(refreshed("a"), blockingOptions(5, Duration.ofSeconds(9)), "");
        assertThat(timers.waiting()).isEqualTo(before + 1);
        waiting.cancel();
        assertThat(timers.waiting()).isEqualTo(before);
    }

    @Test
    void closeCancelsQueriesAndLaterReadsBypassTheCache() {
        fill("a", 5);
        AtomicReference<String> waiting = read(refreshed("a"), blockingOptions(5, Duration.ofSeconds(9)), "");
        Call background = router.last();
        cache.close();
        assertThat(background.cancelled).isTrue();
        assertThat(waiting.get()).startsWith("failed: ");
        assertThat(timers.waiting()).isZero();
        AtomicReference<String> late = read("a");
        router.last().succeed(9);
        assertThat(late).hasValue("miss 9 age 0");
    }

    @Test
    void cachesASimpleResponseUntilItExceedsMaxAge() {
        read(SIMPLE, options(), "");
        router.last().succeed(1);
        timers.advance(Duration.ofSeconds(3));
        assertThat(router.calls).hasSize(1);
        assertThat(read(SIMPLE, options(), "")).hasValue("hit 1 age 3");
        QueryOptions withMaxAge = QueryOptionsBuilder.from(options())
                .maxAge(Duration.ofSeconds(2))
                .build();
        AtomicReference<String> refetched = read(SIMPLE, withMaxAge, "");
        router.last().succeed(2);
        assertThat(refetched).hasValue("miss 2 age 0");
    }

    @Test
    void servesAStaleResponseWithStaleIfError() {
        read(SIMPLE, options(), "");
        router.last().succeed(1);
        timers.advance(Duration.ofSeconds(3));
        QueryOptions withMaxAge = QueryOptionsBuilder.from(options())
                .maxAge(Duration.ofSeconds(2))
                .build();
        AtomicReference<String> strict = read(SIMPLE, withMaxAge, "");
        router.last().fail("No cluster leader");
        assertThat(strict).hasValue("failed: No cluster leader");
        AtomicReference<String> lenient = read(
                SIMPLE,
                QueryOptionsBuilder.from(withMaxAge)
                        .staleIfError(Duration.ofSeconds(5))
                        .build(),
                "");
        router.last().fail("No cluster leader");
        assertThat(lenient).hasValue("hit 1 age 3");
    }
}
