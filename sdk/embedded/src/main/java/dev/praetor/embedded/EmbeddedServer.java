package dev.praetor.embedded;

import dev.praetor.agent.Agent;
import dev.praetor.agent.HostContext;
import dev.praetor.agent.cluster.ClusterEnvironment;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Time;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.SingleMemberPool;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.server.ServerExtensions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.settings.ServerSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * A running server of an {@link EmbeddedCluster}: an agent that listens only on its HTTP port. Owned by the cluster.
 */
final class EmbeddedServer implements ClusterEnvironment, AutoCloseable {

    private static final int WATCH_THREADS = 2;
    private static final int READ_THREADS = 2;

    private final OpenCalls openCalls = new OpenCalls();
    private final EmbeddedCluster cluster;
    private final String id;
    private final List<ExecutorService> threads = new ArrayList<>();
    private final Agent agent;
    private volatile @Nullable ServerNode node;

    /**
     * Starts the server and returns once it serves HTTP.
     *
     * @throws StartException if the agent cannot start with this configuration
     */
    EmbeddedServer(EmbeddedCluster cluster, RuntimeConfig config, String id) throws StartException {
        this.cluster = cluster;
        this.id = id;
        ExecutorService blocking = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("blocking-", 0).factory());
        try {
            agent = Agent.start(
                    config,
                    id,
                    new HostContext(
                            () -> {},
                            () -> {},
                            () -> {},
                            cluster::failed,
                            LogSystem.current(),
                            new Time(cluster.clock(), new SharedTimers(cluster.clock())),
                            cluster.work().track(blocking),
                            this));
        } catch (StartException failure) {
            stopThreads();
            throw failure;
        }
    }

    /** Returns the HTTP port. */
    int port() {
        return agent.httpAddresses().getFirst().getPort();
    }

    /** Returns the handler for RPCs from other servers, or {@code null} until the server has started. */
    @Nullable
    CallHandler callHandler() {
        ServerNode started = node;
        return started == null ? null : openCalls.track(started.calls());
    }

    @Override
    public GossipPools open(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            boolean tls,
            Metrics metrics,
            Timers timers,
            FatalErrorHandler fatal) {
        String datacenter = config.node().datacenter();
        int port = config.network().ports().server();
        ServerTags tags =
                new ServerTags(datacenter, nodeId, port, 0, 0, 0, false, 0, config.get(AclKeys.ENABLED), false);
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        PoolHub lan = new PoolHub();
        PoolHub wan = new PoolHub();
        String name = config.node().name();
        Pools pools = new Pools(
                cluster.gossip().join(ServerTags.member(name, address, PraetorTag.addTo(tags.lan())), lan),
                lan,
                new SingleMemberPool(
                        ServerTags.member(name + "." + datacenter, address, PraetorTag.addTo(tags.wan())), wan),
                wan);
        return GossipPools.complete(pools, datacenter, timers);
    }

    @Override
    public boolean hasServerPorts() {
        return false;
    }

    @Override
    public ServerNode start(
            ServerSettings settings,
            Time time,
            Pools pools,
            LogObserver log,
            LeaderObserver tasks,
            @Nullable ServerLinks links,
            FatalErrorHandler fatal,
            ServerExtensions extensions) {
        ServerTools tools = new ServerTools(
                time.clock(),
                time.timers(),
                threads("watch", WATCH_THREADS),
                threads("read", READ_THREADS),
                threads("syntax", 1),
                threads("leader", 1),
                new Random(),
                pools,
                ServerRule.ALL,
                log,
                tasks,
                links(settings.nodeName()),
                new ExpiryClock(time.clock()));
        ExecutorService apply = threads("apply", 1);
        ServerNode started = ServerNode.start(
                settings,
                tools,
                (machine, listener) -> LocalConsensus.start(id, cluster.consensus(), machine, listener, apply),
                extensions);
        node = started;
        return started;
    }

    private ExecutorService threads(String name, int count) {
        ExecutorService created = cluster.work()
                .track(Executors.newFixedThreadPool(
                        count, Thread.ofPlatform().daemon().name(name + "-", 0).factory()));
        threads.add(created);
        return created;
    }

    private ServerLinks links(String name) {
        return new ServerLinks(
                new MemoryCalls(other -> cluster.callHandler(name, other)),
                server -> {
                    throw CallFailedException.unconnected(
                            "embedded servers accept snapshot requests only on the leader", null);
                },
                cluster::address,
                null);
    }

    /** Returns the IDs of the services registered with this agent. */
    Set<String> services() {
        return agent.services();
    }

    /** Removes everything that clients registered with this agent, except for the given services. */
    void removeRegistrations(Set<String> retained) {
        agent.removeRegistrations(retained);
    }

    /** Resynchronizes the agent after its data was replaced and the clock was advanced. */
    void resume() {
        agent.resume();
    }

    /** Hides the history up to an index. */
    void beginHistoryAfter(long index) {
        Objects.requireNonNull(node).history().beginAfter(index, cluster.clock().wallMillis());
    }

    boolean isLeader() {
        ServerNode started = node;
        return started != null && started.consensus().leadership().leading();
    }

    /** Returns the Raft log and this server's state. Available once the constructor has returned. */
    Consensus log() {
        return Objects.requireNonNull(node).consensus();
    }

    private void stopThreads() {
        threads.forEach(ExecutorService::shutdownNow);
    }

    @Override
    public void close() {
        agent.close();
        openCalls.failAll();
        stopThreads();
    }
}
