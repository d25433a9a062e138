package dev.praetor.agent.stream;

import static dev.praetor.agent.stream.LoadQueue.LOCAL_LIMIT;
import static dev.praetor.agent.stream.LoadQueue.REMOTE_LIMIT;
import static dev.praetor.agent.stream.LoadQueue.STALL_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.log.DebugLog;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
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
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When views load, and which snapshots they accept. The test plays the servers on its own thread. */
final class ViewLoadingTest {

    private static final Status LOST = new Status(Code.UNAVAILABLE, "connection lost");
    private static final Status NO_SERVER = new Status(Code.FAILED_PRECONDITION, "No known Consul servers");

    private record Query(QueryOptions options, PendingReply<RpcResponse<Object>> reply) {}

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final HeapPool memory = HeapPool.of(HeapShare.FOLLOWED_SERVICES, 20_000_000);
    private final List<ResponseListener> loading = new ArrayList<>();
    private final List<ResponseListener> canceled = new ArrayList<>();
    private final List<Query> queries = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final StreamedHealth health = new StreamedHealth(
            new MethodRouter(this::send).handlerOf(HealthMethods.SERVICE_NODES),
            new Streams(),
            _ -> true,
            "dc1",
            QueryTimes.DEFAULT,
            timers,
            new Random(1),
            memory);
    private boolean reachable = true;

    private final class Streams implements Subscriptions {
        @Override
        public ClientConnection.CallHandle subscribe(byte[] request, ResponseListener events) {
            if (reachable) {
                loading.add(events);
            } else {
                events.ended(NO_SERVER);
            }
            return () -> canceled.add(events);
        }

        @Override
        public void close() {}
    }

    @SuppressWarnings("unchecked") // all queries are health queries
    private <Q, R> Reply<RpcResponse<R>> send(Method<Q, R> method, Q request, Caller caller) {
        queries.add(new Query(method.routing().optionsOf(request), new PendingReply<>()));
        return (Reply<RpcResponse<R>>) (Reply<?>) queries.getLast().reply();
    }

    @AfterEach
    void allMemoryIsReleased() {
        health.close();
        assertThat(memory.reserved()).isZero();
    }

    private static QueryOptionsBuilder after(long index) {
        return new QueryOptionsBuilder().minQueryIndex(index).maxQueryTime(Duration.ofMinutes(1));
    }

    private Reply<?> read(String datacenter, String service, QueryOptionsBuilder options) {
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .datacenter(datacenter)
                .serviceName(service)
                .options(options.build())
                .build();
        Reply<String> reply = health.call(request, Caller.SELF)
                .map(response -> service + "@" + response.value().meta().index());
        reply.whenDone(
                outcome -> results.add(outcome instanceof Outcome.Success<String>(String text) ? text : "failed"));
        return reply;
    }

    private List<Reply<?>> watch(String datacenter, int services, long index) {
        return IntStream.range(0, services)
                .<Reply<?>>mapToObj(number -> read(datacenter, "s" + number, after(index)))
                .toList();
    }

    private static void register(ResponseListener stream, long index) {
        byte[] instance = new MessageWriter()
                .message(1, "n1", (node, name) -> node.string(2, name))
                .message(2, "id" + index, (service, id) -> service.string(2, id))
                .toByteArray();
        stream.message(new MessageWriter()
                .number(1, index)
                .message(10, instance, (change, bytes) -> change.bytes(2, bytes))
                .toByteArray());
    }

    private static ResponseListener snapshot(ResponseListener stream, long index) {
        register(stream, index);
        stream.message(new MessageWriter().number(1, index).bool(2, true).toByteArray());
        return stream;
    }

    private void respond(long index) {
        var nodes = new IndexedCheckServiceNodes(
                List.of(), new QueryMetaBuilder().index(index).build());
        queries.removeFirst().reply().succeed(new RpcResponse<>(nodes, Encodings.NONE));
    }

    private void failOnLeader(String error) {
        assertThat(queries.getFirst().options().requireConsistent()).isTrue();
        queries.removeFirst().reply().fail(RpcException.received(error));
    }

    /** Completes the loads slowly, and checks the limit before each. */
    private List<ResponseListener> loadAll(int services, long index) {
        List<ResponseListener> streams = new ArrayList<>();
        for (int left = services; left > 0; left--) {
            timers.advance(STALL_TIMEOUT.dividedBy(2));
            assertThat(loading).hasSize(Math.min(left, LOCAL_LIMIT));
            streams.add(snapshot(loading.removeFirst(), index));
        }
        return streams;
    }

    @Test
    void fewViewsLoadAtATimeAfterAStartAndAfterAChangeOfServer() {
        watch("dc1", 50, 1);
        List<ResponseListener> streams = loadAll(50, 10);
        watch("dc1", 50, 10);
        streams.forEach(stream -> stream.ended(LOST));
        loadAll(50, 11);
        assertThat(results).hasSize(100).doesNotHaveDuplicates().endsWith("s49@11");
    }

    @Test
    void theFirstQueriesOfWatchersTakeTurnsButALookupDoesNot() {
        List<Reply<?>> watchers = watch("dc1", 50, 0);
        respond(10);
        assertThat(results).containsExactly("s0@10");
        assertThat(queries).hasSize(LOCAL_LIMIT);
        read("dc1", "db", new QueryOptionsBuilder());
        assertThat(queries).hasSize(LOCAL_LIMIT + 1);

        watch("dc1", 50, 1);
        assertThat(loading).isEmpty();
        watchers.reversed().forEach(Reply::cancel);
        assertThat(queries).hasSize(LOCAL_LIMIT + 1);
        assertThat(loading).hasSize(LOCAL_LIMIT);
    }

    @Test
    void aCachedLookupGoesAheadOfTheWatchers() {
        watch("dc1", 50, 1);
        read("dc1", "db", new QueryOptionsBuilder().useCache(true));
        snapshot(loading.removeFirst(), 10);
        snapshot(loading.removeLast(), 10);
        assertThat(results).containsExactly("s0@10", "db@10");
    }

    @Test
    void cachedLookupsDoNotTimeOutOfTheQueue() {
        for (int number = 0; number < 50; number++) {
            read("dc1", "s" + number, new QueryOptionsBuilder().useCache(true));
        }
        for (int loaded = 0; loaded < 14; loaded++) {
            timers.advance(Duration.ofMillis(400));
            snapshot(loading.removeFirst(), 10);
        }
        // Only those whose stream was open at their timeout have fallen back.
        assertThat(queries).hasSizeLessThanOrEqualTo(LOCAL_LIMIT + 1);
    }

    @Test
    void aSilentDatacenterHoldsUpNoOther() {
        watch("dc2", 50, 1);
        assertThat(loading).hasSize(REMOTE_LIMIT);
        watch("dc3", 50, 1);
        watch("dc1", 50, 1);
        assertThat(loading).hasSize(2 * REMOTE_LIMIT + LOCAL_LIMIT);
    }

    @Test
    void loadsThatHangMakeWayAndTheLimitReturns() {
        watch("dc1", 100, 1);
        loading.clear();
        timers.advance(STALL_TIMEOUT);
        assertThat(loading).hasSize(2 * LOCAL_LIMIT);
        for (int count = 0; count < LOCAL_LIMIT; count++) {
            snapshot(loading.removeFirst(), 10);
        }
        loadAll(100 - 2 * LOCAL_LIMIT, 10);
    }

    @Test
    void aPauseOfTheAgentDoesNotLiftTheLimit() {
        watch("dc1", 50, 1);
        clock.advance(STALL_TIMEOUT.multipliedBy(5));
        loadAll(50, 10);
    }

    @Test
    void everyQueuedViewFallsBackWhenNoServerIsLeft() {
        watch("dc1", 3000, 1);
        reachable = false;
        loading.forEach(stream -> stream.ended(LOST));
        assertThat(queries).hasSize(3000);
    }

    /** Leaves a watcher waiting at index 29, on a view whose stream has ended. */
    private void loseStream(Status status) {
        read("dc1", "db", after(29));
        snapshot(loading.removeFirst(), 29).ended(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNAVAILABLE", "ABORTED"})
    void aServerThatIsBehindWakesNobodyUntilItCatchesUp(Code code) {
        loseStream(new Status(code, ""));
        List<Long> forDns = new ArrayList<>();
        health.onState((_, state) -> forDns.add(state.index()));
        read("dc1", "db", after(29).useCache(true));
        ResponseListener behind = snapshot(loading.removeFirst(), 27);
        respond(29);
        register(behind, 28);
        assertThat(results).isEmpty();

        register(behind, 30);
        assertThat(results).containsExactly("db@30", "db@30");
        assertThat(forDns).containsExactly(30L);
        timers.advance(Duration.ofSeconds(8));
        assertThat(loading).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"No cluster leader", "RPC rate limit exceeded"})
    void aViewKeepsItsInstancesAndRetriesWhileTheLeaderCannotDecide(String error) {
        loseStream(LOST);
        for (int attempt = 0; attempt < 5; attempt++) {
            ResponseListener behind = snapshot(loading.removeFirst(), 28);
            failOnLeader(error);
            assertThat(loading).isEmpty();
            timers.advance(Duration.ofSeconds(8));
            assertThat(canceled).contains(behind);
        }
        read("dc1", "db", after(1));
        snapshot(loading.removeFirst(), 30);
        assertThat(results).containsExactly("db@29", "db@30");
    }

    @Test
    void logsEachChangeOfStateButNoEventReadOrToken() {
        List<String> lines = DebugLog.during("view changed state: service=db ", () -> {
            read("dc1", "db", after(29).token("secret"));
            snapshot(loading.removeFirst(), 29).ended(new Status(Code.UNAVAILABLE, "reset"));
            ResponseListener stream = snapshot(loading.removeFirst(), 27);
            register(stream, 30);
            register(stream, 31);
            read("dc1", "db", after(1).token("secret"));
            stream.ended(new Status(Code.FAILED_PRECONDITION, "no server"));
            health.close();
        });

        assertThat(lines)
                .containsExactly(
                        "from=Loading to=Live reason=\"the snapshot is complete\"",
                        "from=Live to=Loading reason=\"UNAVAILABLE: reset\"",
                        "from=Loading to=Behind reason=\"the snapshot is older than the last one\"",
                        "from=Behind to=Loading reason=\"the stream has caught up\"",
                        "from=Loading to=Live reason=\"the snapshot is complete\"",
                        "from=Live to=Loading reason=\"FAILED_PRECONDITION: no server\"",
                        "from=Loading to=Offline reason=\"FAILED_PRECONDITION: no server\"",
                        "from=Offline to=Ended reason=\"the agent is stopping\"");
    }

    @Test
    void anOfflineViewOutlastsAResponseFromAServerThatIsCutOff() {
        loseStream(NO_SERVER);
        respond(28);
        failOnLeader("No cluster leader");
        read("dc1", "db", after(1));
        assertThat(results).containsExactly("db@29");
    }

    @Test
    void anOfflineViewThatFindsARebuiltClusterStopsWaitingForItsOldIndex() {
        loseStream(NO_SERVER);
        respond(7);
        respond(7);
        assertThat(queries).extracting(query -> query.options().minQueryIndex()).containsExactly(0L);
    }

    /** A rebuilt cluster breaks the connection, and a restore on Consul's servers aborts the stream. */
    @ParameterizedTest
    @ValueSource(strings = {"UNAVAILABLE", "ABORTED"})
    void aLowerIndexThatTheLeaderConfirmsWakesTheWatchers(Code code) {
        loseStream(new Status(code, ""));
        snapshot(loading.removeFirst(), 5);
        respond(7);
        snapshot(loading.removeFirst(), 7);
        assertThat(results).containsExactly("db@7");
    }

    @Test
    void aViewThatIsBehindEndsWhenTheLeaderRejectsItsToken() {
        loseStream(LOST);
        snapshot(loading.removeFirst(), 28);
        failOnLeader("ACL not found");
        assertThat(memory.reserved()).isZero();
        assertThat(queries).extracting(query -> query.options().minQueryIndex()).containsExactly(29L);
    }

    @Test
    void aNewSnapshotDoesNotWakeAWatcherThatIsAheadOfIt() {
        loseStream(LOST);
        read("dc1", "db", after(31));
        snapshot(loading.removeFirst(), 30);
        assertThat(results).containsExactly("db@30");
    }
}
