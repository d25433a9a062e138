package dev.praetor.server;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.watch.WatchSettings;
import dev.praetor.state.kv.KeyTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** An in-memory server with a manual clock that does all work on the calling thread. Not thread-safe. */
public final class TestServer implements AutoCloseable {

    public static final String DATACENTER = "dc1";
    public static final String NODE = "server-0";
    public static final String ID = "11111111-2222-3333-4444-555555555555";
    public static final QueryOptions DEFAULT = new QueryOptionsBuilder().build();
    public static final WriteRequest NO_TOKEN = new WriteRequest("");

    private static final Caller CALLER = Caller.SELF;

    public final ManualClock clock;
    public final ManualTimers timers;
    public final ServerNode node;
    private final RunToCompletion executor;
    private final int port;
    private boolean closed;

    /** Starts a standalone leader. */
    public TestServer() {
        this(new TestCluster(1), ID);
    }

    /** Starts a standalone leader with ACLs. */
    public TestServer(AclSettings acl) {
        this(new TestCluster(1), ID, acl);
    }

    /** Starts a cluster member. */
    TestServer(TestCluster cluster, String id) {
        this(cluster, id, cluster.acl);
    }

    /** Starts a standalone leader with its own mesh settings. */
    public TestServer(ConnectSettings connect) {
        this(new TestCluster(1), ID, settings(connect));
    }

    private TestServer(TestCluster cluster, String id, AclSettings acl) {
        this(cluster, id, settings(id, acl));
    }

    private TestServer(TestCluster cluster, String id, ServerSettings settings) {
        clock = cluster.clock;
        timers = cluster.timers;
        executor = cluster.executor;
        port = TestCluster.port(id);
        node = ServerNode.start(
                settings,
                new ServerTools(
                        clock,
                        timers,
                        executor,
                        executor,
                        cluster::checkSyntax,
                        executor,
                        new Random(1),
                        cluster.gossip.join(settings(id)),
                        cluster.rule,
                        LogObserver.NONE,
                        LeaderObserver.NONE,
                        cluster.links(),
                        new ExpiryClock(clock)),
                (machine, listener) -> cluster.startRaft(id, machine, listener),
                cluster.release.extensions());
    }

    boolean isClosed() {
        return closed;
    }

    public int port() {
        return port;
    }

    public static ServerSettings settings() {
        return settings(ID);
    }

    public static ServerSettings settings(ConnectSettings connect) {
        return settings(ID, AclSettings.OFF, connect);
    }

    private static ServerSettings settings(String id) {
        return settings(id, AclSettings.OFF);
    }

    private static ServerSettings settings(String id, AclSettings acl) {
        return settings(id, acl, ConnectSettings.DEFAULT.withEnrollment(new AutoEncryptOnly()));
    }

    private static ServerSettings settings(String id, AclSettings acl, ConnectSettings connect) {
        return new ServerSettings(
                DATACENTER,
                PrimarySettings.forPrimary(DATACENTER),
                id.equals(ID) ? NODE : "server-" + id,
                id,
                "127.0.0.1",
                TestCluster.port(id),
                8502,
                8503,
                "1.21.4",
                null,
                true,
                0,
                1,
                ServerSettings.Snapshots.DEFAULT,
                AutopilotConfig.DEFAULT,
                acl,
                ServerTimings.DEFAULT,
                WatchSettings.DEFAULT,
                List.of(),
                connect,
                HistorySettings.IN_MEMORY);
    }

    /** An RPC in progress and its outcome. */
    public static final class Call<R> {

        private final Reply<RpcResponse<R>> reply;
        private final List<Outcome<RpcResponse<R>>> outcomes = new ArrayList<>();

        public Call(Reply<RpcResponse<R>> reply) {
            this.reply = reply;
            reply.whenDone(outcomes::add);
        }

        public boolean isDone() {
            return !outcomes.isEmpty();
        }

        public void cancel() {
            reply.cancel();
        }

        public RpcResponse<R> response() {
            return switch (outcomes.getFirst()) {
                case Outcome.Success<RpcResponse<R>> success -> success.value();
                case Outcome.Failure<RpcResponse<R>> failure -> throw new AssertionError(failure.cause());
            };
        }

        public R value() {
            return response().value();
        }

        public boolean failed() {
            return outcomes.getFirst() instanceof Outcome.Failure<RpcResponse<R>>;
        }

        /** Returns the error message. */
        public String error() {
            return switch (outcomes.getFirst()) {
                case Outcome.Success<RpcResponse<R>> success -> throw new AssertionError("succeeded: " + success);
                case Outcome.Failure<RpcResponse<R>> failure ->
                    String.valueOf(failure.cause().getMessage());
            };
        }
    }

    public <Q, R> Call<R> start(Method<Q, R> method, Q request) {
        return new Call<>(node.router().call(method, request, CALLER));
    }

    /** Makes an RPC that completes immediately. */
    public <Q, R> R call(Method<Q, R> method, Q request) {
        return start(method, request).value();
    }

    /** Returns the index of a KV list query. */
    public long listIndex(String prefix) {
        return call(KvMethods.LIST, new KeyRequest("", Bytes.of(prefix), DEFAULT))
                .meta()
                .index();
    }

    /** Returns the number of KV tombstones. */
    public int tombstones() {
        return node.consensus().snapshot().table(KeyTables.TOMBSTONES).rows().size();
    }

    /** Returns the error message of a rejected RPC. */
    public <Q, R> String rejection(Method<Q, R> method, Q request) {
        return start(method, request).error();
    }

    public boolean key(String operation, String key, String value, String session) {
        return startKey(operation, key, value, session).value();
    }

    Call<Boolean> startKey(String operation, String key, String value, String session) {
        DirEntry entry = new DirEntryBuilder()
                .key(Bytes.of(key))
                .value(Bytes.of(value))
                .session(session)
                .build();
        return start(KvMethods.APPLY, new KVSRequest("", operation, entry, NO_TOKEN));
    }

    public void put(String key, String value) {
        key("set", key, value, "");
    }

    public IndexedDirEntries get(String key) {
        return call(KvMethods.GET, new KeyRequest("", Bytes.of(key), DEFAULT));
    }

    /** Starts a blocking query on a key. */
    public Call<IndexedDirEntries> watch(String key, long index) {
        return start(KvMethods.GET, new KeyRequest("", Bytes.of(key), blocking(index)));
    }

    public static QueryOptions blocking(long index) {
        return new QueryOptionsBuilder().minQueryIndex(index).build();
    }

    /** Runs an action on the server's executor, so that the tasks it causes run only after it has returned. */
    public void withoutInterruption(Runnable action) {
        executor.execute(action);
    }

    /** Returns settings with {@code agent_api} on and a default lease of ten minutes. */
    public static AgentlessSettings agentApi(int maxChecks) {
        return new AgentlessSettings(
                true, false, Duration.ofMinutes(10), List.of(), maxChecks, Duration.ofMinutes(5), 4096, false);
    }

    public void advance(Duration time) {
        timers.advance(time);
    }

    @Override
    public void close() {
        closed = true;
        node.close();
    }
}
