package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.handler.agent.LocalApi;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.telemetry.ApiTelemetry;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.base.Version;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.rpc.Loops;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The services that all features of an agent share. Thread-safe, except for {@link #lifecycle} and {@link #routes}. */
final class AgentContext {

    /** On a larger machine, a client agent's HTTP API may need more than one core. */
    private static final int MAX_CORES_FOR_ONE_LOOP = 4;

    /** A client agent's loops for HTTP, and for RPC, on a larger machine. Each loop holds over 1 MiB of buffers. */
    private static final int CLIENT_LOOPS = 4;

    /** The startup configuration; see {@link #current()} for reloadable settings. */
    final RuntimeConfig config;

    final String nodeId;
    final AgentTls tls;
    final HostContext host;
    final Lifecycle lifecycle;
    final Clock clock;
    final OwnedTimers timers;
    final ExecutorService blocking;
    final Metrics metrics;
    final AccessControl access;
    final AgentTokens tokens;
    final LocalPermissions permissions;

    final AgentRouter router;

    /**
     * The only event loop for HTTP, gRPC and RPC on a client agent with few cores, so that the thread that receives a
     * request also forwards it. Null if the HTTP API and the core each create their own loops.
     */
    private final @Nullable Loops sharedLoop;

    final Routes routes = new Routes();
    final LocalState localState = new LocalState();
    final DeferredComponent<GossipPools> gossip = new DeferredComponent<>();
    final DeferredComponent<LocalApi> localApi = new DeferredComponent<>();
    final DeferredComponent<Core> core = new DeferredComponent<>();
    private final AtomicReference<RuntimeConfig> current;

    /** Null on client agents, and until the server has started. */
    private volatile @Nullable RuntimeConfig inherited;

    AgentContext(RuntimeConfig config, String nodeId, AgentTls tls, HostContext host, Lifecycle lifecycle) {
        this.config = config;
        this.nodeId = nodeId;
        this.tls = tls;
        this.host = host;
        this.lifecycle = lifecycle;
        current = new AtomicReference<>(config);
        lifecycle.onReload(current::set);
        clock = host.time().clock();
        timers = host.time().timers();
        blocking = host.blocking();
        metrics = MetricsFactory.install(config, host.time(), lifecycle);
        boolean fewCores = Runtime.getRuntime().availableProcessors() <= MAX_CORES_FOR_ONE_LOOP;
        sharedLoop = !config.node().server() && fewCores ? Loops.create(1) : null;
        if (sharedLoop != null) {
            lifecycle.onStop(Stop.RUNTIME, sharedLoop::close);
        }
        lifecycle.onStop(Stop.RUNTIME, timers::close);
        lifecycle.onStop(Stop.RUNTIME, blocking::shutdownNow);
        access = AccessControl.install(config, metrics, lifecycle);
        tokens = access.tokens();
        permissions = access.permissions(core);
        router = new AgentRouter(
                core, Core::router, new ApiTelemetry(metrics, config.node().name()));
    }

    RuntimeConfig current() {
        return Objects.requireNonNull(current.get());
    }

    /**
     * Like {@link #current()}, but the settings that the cluster owns have the cluster's values. Null on a client
     * agent, and while a server starts.
     */
    @Nullable
    RuntimeConfig inherited() {
        return inherited;
    }

    void inherit(RuntimeConfig effective) {
        inherited = effective;
    }

    /** Returns the node's catalog identity. Only its metadata is reloadable. */
    NodeIdentity node() {
        Map<String, String> metadata = new TreeMap<>(current().node().meta());
        metadata.put("consul-network-segment", "");
        metadata.put("consul-version", Version.RELEASE);
        return new NodeIdentity(
                nodeId,
                config.node().name(),
                config.node().datacenter(),
                config.network().advertise(),
                config.node().taggedAddresses(),
                metadata,
                config.node().locality());
    }

    /** Returns event loops for a client agent's HTTP API or its connections to servers. The caller closes them. */
    Loops clientLoops() {
        return sharedLoop == null ? Loops.create(CLIENT_LOOPS) : sharedLoop.borrow();
    }

    /** Returns the gossip pools, which open before the core starts. */
    Pools pools() {
        return gossip.created().pools();
    }

    /** Returns {@code null} while the server is starting, and on client agents. */
    @Nullable
    Consensus consensus() {
        Core created = core.ifCreated();
        return created == null ? null : created.consensus();
    }
}
