package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.AclTtls;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.ServerExtensions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.server.settings.ServerTimings;
import dev.praetor.server.snapshot.StateArchive;
import dev.praetor.server.watch.WatchSettings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Three standbys and one ordinary server, which gossip presents as Consul's. They share a manual clock and do all work
 * on the calling thread. Each server is named by its port, and the first standby is the leader.
 */
final class TwoClusters implements AutoCloseable {
    static final String ROOT = "11111111-1111-1111-1111-111111111111";
    static final int CONSUL = 9;
    static final CallOrigin ORIGIN =
            new CallOrigin(new InetSocketAddress(InetAddress.getLoopbackAddress(), 100), false);

    final ManualClock clock = new ManualClock();
    private final Executor executor = SerialExecutor.draining("test", Runnable::run);
    private final Map<Integer, ServerNode> nodes = new HashMap<>();
    private final Map<Integer, Standby> standbys = new HashMap<>();
    private final Map<Integer, ServerContext> contexts = new HashMap<>();

    final ManualTimers timers = new ManualTimers(clock);
    final dev.praetor.consensus.local.LocalCluster raft = raft(1, 2, 3);
    final List<String> fatalErrors = new ArrayList<>();

    /** The server ports. A test may replace Consul's. */
    final Map<Integer, CallHandler> ports = new HashMap<>();

    TwoClusters(boolean migrating) {
        start(CONSUL, false);
        List.of(1, 2, 3).forEach(port -> start(port, migrating));
        timers.advance(Duration.ofSeconds(3));
    }

    private dev.praetor.consensus.local.LocalCluster raft(int... members) {
        return new dev.praetor.consensus.local.LocalCluster(
                IntStream.of(members)
                        .mapToObj(port -> new dev.praetor.consensus.Member(id(port), "127.0.0.1:" + port, true))
                        .toList(),
                clock,
                timers,
                Duration.ofSeconds(1));
    }

    static String id(int port) {
        return "00000000-0000-0000-0000-00000000000" + port;
    }

    ServerNode node(int port) {
        return Objects.requireNonNull(nodes.get(port));
    }

    Standby standby(int port) {
        return Objects.requireNonNull(standbys.get(port));
    }

    ServerContext context(int port) {
        return Objects.requireNonNull(contexts.get(port));
    }

    void restartAll(boolean migrating) {
        for (int port = 3; port >= 1; port--) {
            node(port).close();
            start(port, migrating);
            timers.advance(Duration.ofSeconds(2));
        }
    }

    private void start(int port, boolean migrating) {
        ServerSettings settings = settings(port);
        Pools pools = migrating ? sharedPools(settings) : ServerTags.standalone(settings);
        ServerLinks links = new ServerLinks(
                new Wire(),
                _ -> {
                    throw CallFailedException.unconnected("no snapshot connections", null);
                },
                id -> new ServerAddress(
                        "dc1",
                        id,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(id.substring(35))),
                        false),
                null);
        Standby standby = null;
        if (migrating) {
            standby = new Standby(
                    settings,
                    pools,
                    links,
                    new Standby.Tools(
                            clock,
                            timers,
                            executor,
                            new RemoteSettings(false, "deny", AclTtls.DEFAULT),
                            RemoteObserver.NONE,
                            (message, _) -> fatalErrors.add(message)));
            standbys.put(port, standby);
            links = standby.links();
        }
        ServerNode node = ServerNode.start(
                settings,
                new ServerTools(
                        clock,
                        timers,
                        executor,
                        executor,
                        executor,
                        executor,
                        new Random(1),
                        pools,
                        new BesideConsul(),
                        LogObserver.NONE,
                        LeaderObserver.NONE,
                        links,
                        new ExpiryClock(clock)),
                (machine, listener) -> LocalConsensus.start(
                        id(port), port == CONSUL ? raft(CONSUL) : raft, machine, listener, executor),
                standby == null
                        ? ServerExtensions.NONE
                        : ServerExtensions.NONE.migrating(
                                standby, null, List.of(standby, (_, context) -> contexts.put(port, context))));
        nodes.put(port, node);
        ports.put(port, node.calls());
    }

    private static Pools sharedPools(ServerSettings settings) {
        Pool alone = ServerTags.standalone(settings).lan();
        List<Member> members = new ArrayList<>();
        List.of(1, 2, 3)
                .forEach(port ->
                        members.add(ServerTags.standalone(settings(port)).lan().self()));
        members.add(ServerTags.member(
                "server-" + CONSUL,
                alone.self().address(),
                new ServerTags("dc1", id(CONSUL), CONSUL, 0, 0, 0, false, 0, true, false).lan()));
        Pool shared = (Pool) Proxy.newProxyInstance(
                Pool.class.getClassLoader(),
                new Class<?>[] {Pool.class},
                (_, method, arguments) ->
                        method.getName().startsWith("members") ? members : method.invoke(alone, arguments));
        return new Pools(shared, new PoolHub(), null, new PoolHub());
    }

    private static ServerSettings settings(int port) {
        AclSettings acl =
                new AclSettings(true, false, "deny", false, ROOT, UnaryOperator.identity(), Duration.ofMinutes(1));
        return new ServerSettings(
                "dc1",
                PrimarySettings.forPrimary("dc1"),
                "server-" + port,
                id(port),
                "127.0.0.1",
                port,
                0,
                0,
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
                ConnectSettings.DEFAULT,
                HistorySettings.IN_MEMORY);
    }

    InputStream snapshotOf(int port) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        StateArchive.of(node(port).consensus().snapshot(), node(port).consensus(), clock)
                .writeTo(archive);
        return new ByteArrayInputStream(archive.toByteArray());
    }

    @Override
    public void close() {
        nodes.values().forEach(ServerNode::close);
    }

    private final class Wire implements CallClient {
        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            CallHandler handler = ports.get(server.address().getPort());
            return handler == null
                    ? Reply.failed(CallFailedException.unconnected("connection refused", null))
                    : handler.call(method, body, ORIGIN)
                            .otherwise(cause -> Reply.failed(
                                    cause instanceof CallFailedException
                                            ? cause
                                            : new RemoteException(String.valueOf(cause.getMessage()))));
        }

        @Override
        public void close() {}
    }
}
