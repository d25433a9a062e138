package dev.praetor.agent.cluster;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.task.ParallelTasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.gossip.cluster.LoggedJoin;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.server.members.Advertisement;
import dev.praetor.server.members.ClientLog;
import dev.praetor.server.members.ClientTags;
import dev.praetor.server.members.HeartbeatMembers;
import dev.praetor.server.members.LanRule;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.RecoveryWitness;
import dev.praetor.server.members.ServerLog;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.members.WanFloodJoiner;
import dev.praetor.server.members.WanRule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An agent's gossip pools. They open before its server starts, join other members once it is running, and close after
 * it. Client agents have only a LAN pool. Owned by the agent.
 */
public final class GossipPools implements AutoCloseable {

    private final Pools pools;
    private final LanServers servers;
    private final RetryJoin lanJoin;
    private final @Nullable WanJoin wanJoin;
    private final @Nullable Advertisement advertisement;
    private final @Nullable ServerRediscovery rediscovery;
    private final AtomicReference<BooleanSupplier> agentlessReserved;

    private GossipPools(
            Pools pools,
            LanServers servers,
            RetryJoin lanJoin,
            @Nullable WanJoin wanJoin,
            @Nullable Advertisement advertisement,
            @Nullable ServerRediscovery rediscovery,
            AtomicReference<BooleanSupplier> agentlessReserved) {
        this.agentlessReserved = agentlessReserved;
        this.rediscovery = rediscovery;
        this.advertisement = advertisement;
        this.pools = pools;
        this.servers = servers;
        this.lanJoin = lanJoin;
        this.wanJoin = wanJoin;
    }

    /**
     * Opens a server's pools. On return they are listening, with this agent as the only member.
     *
     * @param tls whether the server port supports TLS
     * @param fatal terminates the process when the join retries are exhausted
     * @throws IOException with Consul's message, if a port cannot be bound, a required key is missing or a file in the
     *     data directory is unusable
     */
    public static GossipPools open(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            boolean tls,
            Metrics metrics,
            Timers timers,
            FatalErrorHandler fatal)
            throws IOException {
        NetworkConfig.Ports ports = config.network().ports();
        String datacenter = config.node().datacenter();
        String name = config.node().name();
        ServerTags tags = new ServerTags(
                datacenter,
                nodeId,
                ports.server(),
                ports.grpc(),
                ports.grpcTls(),
                ports.serfWan(),
                config.node().bootstrap(),
                config.node().bootstrapExpect(),
                config.get(AclKeys.ENABLED),
                tls);
        GatewayFederation federation = GatewayFederation.of(config, timers);
        PoolHub events = new PoolHub();
        PoolStage stage = new PoolStage();
        Map<String, String> lanTags =
                config.settings().get(ServerKeys.READ_REPLICA) && !config.node().bootstrap()
                        ? ServerTags.asReadReplica(tags.lan())
                        : tags.lan();
        Map<String, String> allTags =
                IntentionTag.addTo(PeerPortTag.addTo(CapacityTag.addTo(enrollment.addTo(lanTags)), config), config);
        Advertisement advertisement = config.settings().get(ServerKeys.MIGRATE_FROM_CONSUL)
                ? Advertisement.besideConsul(datacenter, allTags, stage)
                : new Advertisement(
                        datacenter, allTags, stage, !config.remote().lan().isEmpty(), Clock.SYSTEM);
        events.add(new ServerLog(false));
        events.add(advertisement);
        AtomicReference<BooleanSupplier> reserved = new AtomicReference<>(() -> false);
        LanRule rule = new LanRule(
                datacenter,
                name,
                nodeId,
                () -> Objects.requireNonNull(reserved.get()).getAsBoolean());
        Pool lan = PoolOptions.lan(config).open(advertisement.currentTags(), rule, events, metrics);
        stage.setLanPool(lan);
        LanServers servers = new LanServers(datacenter, lan::members);
        events.add(servers);
        servers.refresh();
        events.add(SplitClusterAlarm.of(lan::members, timers, metrics));
        Pool wan = null;
        PoolHub wanEvents = new PoolHub();
        try {
            if (ports.serfWan() >= 0) {
                wanEvents.add(new ServerLog(true));
                wanEvents.add(advertisement);
                wan = PoolOptions.wan(config)
                        .open(PraetorTag.addTo(tags.wan()), new WanRule(), federation, wanEvents, metrics);
                stage.setWanPool(wan);
            }
        } catch (IOException | RuntimeException failure) {
            lan.close();
            throw failure;
        }
        WanJoin wanJoin = wan == null
                ? null
                : new WanJoin(
                        retryJoin(wanPlan(config), wan, () -> {}, timers, fatal),
                        new WanFloodJoiner(
                                datacenter,
                                lan,
                                events,
                                wan,
                                timers,
                                config.settings().get(ServerKeys.MIGRATE_FROM_CONSUL)),
                        wan,
                        federation);
        Runnable attempted = () -> {
            advertisement.onJoinAttempted();
            if (wanJoin != null && config.settings().get(ServerKeys.MIGRATE_FROM_CONSUL)) {
                // Other datacenters must not call a standby that may have the wrong settings either.
                advertisement.onceAdvertised(wanJoin::start);
            } else if (wanJoin != null) {
                wanJoin.start();
            }
        };
        return new GossipPools(
                new Pools(lan, events, wan, wanEvents),
                servers,
                retryJoin(lanPlan(config), lan, attempted, timers, fatal),
                wanJoin,
                advertisement,
                null,
                reserved);
    }

    /**
     * Wraps pools that already contain all their members and need no join.
     *
     * @param pools closed with the returned object
     */
    public static GossipPools complete(Pools pools, String datacenter, Timers timers) {
        LanServers servers = new LanServers(datacenter, pools.lan()::members);
        pools.lanEvents().add(servers);
        servers.refresh();
        RetryJoin noJoin = new RetryJoin(
                new RetryJoin.Plan("LAN", List.of(), Duration.ZERO, 0),
                new LoggedJoin("LAN", pools.lan())::join,
                timers,
                () -> {},
                reason -> {});
        return new GossipPools(pools, servers, noJoin, null, null, null, new AtomicReference<>());
    }

    /** Joins the WAN pool once the LAN members are known. */
    private record WanJoin(
            RetryJoin join,
            WanFloodJoiner floodJoiner,
            Pool pool,
            @Nullable GatewayFederation federation) {

        void start() {
            join.start(() -> {});
            floodJoiner.start();
            if (federation != null) {
                federation.keepJoined(pool);
            }
        }

        void stop() {
            join.stop();
            floodJoiner.close();
            if (federation != null) {
                federation.stop();
            }
        }
    }

    /**
     * Opens a client agent's LAN pool. On return it is listening, with this agent as the only member.
     *
     * @param fatal terminates the process when the join retries are exhausted
     * @throws IOException with Consul's message, if the port cannot be bound, a required key is missing or a file in
     *     the data directory is unusable
     */
    public static GossipPools openClient(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            Metrics metrics,
            Timers timers,
            FatalErrorHandler fatal)
            throws IOException {
        String datacenter = config.node().datacenter();
        PoolHub events = new PoolHub();
        events.add(new ClientLog());
        Pool lan = config.get(GossipKeys.LAN_ENABLED)
                ? openClientPool(config, nodeId, enrollment, events, metrics, timers)
                : openHeartbeatPool(config, nodeId, enrollment, events, metrics, timers);
        LanServers servers = new LanServers(datacenter, lan::members);
        events.add(servers);
        servers.refresh();
        RetryJoin join = retryJoin(lanPlan(config), lan, () -> {}, timers, fatal);
        ServerRediscovery rediscovery = new ServerRediscovery(
                lanPlan(config), () -> servers.alive().isEmpty(), AutoJoin.of("LAN", lan, timers), timers);
        return new GossipPools(
                new Pools(lan, events, null, new PoolHub()),
                servers,
                join,
                null,
                null,
                rediscovery,
                new AtomicReference<>());
    }

    private static Pool openClientPool(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            PoolHub events,
            Metrics metrics,
            Timers timers)
            throws IOException {
        String datacenter = config.node().datacenter();
        ClientTags client = new ClientTags(datacenter, nodeId, config.get(GossipKeys.ADVERTISE_RECONNECT_TIMEOUT));
        Map<String, String> tags = PraetorTag.addTo(enrollment.addTo(client.lan()));
        Pool lan = PoolOptions.lan(config)
                .open(tags, new LanRule(datacenter, config.node().name(), nodeId, () -> false), events, metrics);
        events.add(SplitClusterAlarm.of(lan::members, timers, metrics));
        RecoveryWitness witness = new RecoveryWitness(lan, tags);
        events.add(witness);
        witness.refresh();
        return lan;
    }

    private static Pool openHeartbeatPool(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            PoolHub events,
            Metrics metrics,
            Timers timers) {
        AgentDetails agent = HeartbeatMembers.describe(
                config.node().name(),
                nodeId,
                GoAddress.of(config.network().advertise()),
                enrollment.id(),
                config.get(GossipKeys.ADVERTISE_RECONNECT_TIMEOUT));
        Path directory = config.node().devMode() ? null : config.node().dataDirectory();
        ServerAddresses addresses =
                new ServerAddresses(config.network().ports(), directory == null ? null : directory.resolve("servers"));
        return new HeartbeatPool(
                config.node().datacenter(),
                agent,
                addresses,
                events,
                timers,
                metrics.counter("praetor.heartbeat.failed")::increment);
    }

    private static RetryJoin retryJoin(
            RetryJoin.Plan plan, Pool pool, Runnable attempted, Timers timers, FatalErrorHandler fatal) {
        return new RetryJoin(
                plan,
                AutoJoin.of(plan.cluster(), pool, timers),
                timers,
                attempted,
                reason -> fatal.fatal(reason, new JoinExhaustedException(reason)));
    }

    private static RetryJoin.Plan lanPlan(RuntimeConfig config) {
        return new RetryJoin.Plan(
                "LAN", config.remote().lan(), config.get(GossipKeys.RETRY_INTERVAL), config.get(GossipKeys.RETRY_MAX));
    }

    private static RetryJoin.Plan wanPlan(RuntimeConfig config) {
        return new RetryJoin.Plan(
                "WAN",
                config.remote().wan(),
                config.get(GossipKeys.RETRY_INTERVAL_WAN),
                config.get(GossipKeys.RETRY_MAX_WAN));
    }

    /** Returns where an enrolled agent keeps a copy of its gossip keys, or null if it keeps none. */
    public static @Nullable Path keyringCopy(RuntimeConfig config) {
        String directory = config.settings().get(EnrollmentKeys.DIRECTORY);
        return directory.isEmpty() || config.get(GossipKeys.DISABLE_KEYRING_FILE)
                ? null
                : Path.of(directory, "gossip.keyring");
    }

    /** Returns the federation through mesh gateways, or null if it is not enabled. */
    public @Nullable GatewayFederation federation() {
        return wanJoin == null ? null : wanJoin.federation();
    }

    public Pools pools() {
        return pools;
    }

    /** Gossips the ID of this server's Raft cluster from now on. Does not block. */
    public void advertiseCluster(String id) {
        advertise(RaftClusters.TAG, id);
    }

    /** Sets one of this server's LAN tags, or removes it if the value is empty. Does not block. */
    public void advertise(String tag, String value) {
        if (advertisement != null) {
            advertisement.setTag(tag, value);
        }
    }

    /** Lets a standby advertise itself as a server beside Consul's. Does not block. */
    public void approveStandby() {
        if (advertisement != null) {
            advertisement.approve();
        }
    }

    /** Makes a server reject members named {@code agentless} while a condition holds. It must not block. */
    public void reserveAgentlessName(BooleanSupplier condition) {
        agentlessReserved.set(condition);
    }

    /** Returns the stand-in for the LAN pool, or null if this agent gossips. */
    public @Nullable HeartbeatPool heartbeats() {
        return pools.lan() instanceof HeartbeatPool heartbeats ? heartbeats : null;
    }

    /** The servers of this datacenter. */
    public LanServers servers() {
        return servers;
    }

    /**
     * Joins the configured addresses with retries, and adds this datacenter's servers to the WAN pool. Call only once.
     *
     * @param joined runs when a LAN member is reached, or immediately if no addresses are configured
     */
    public void join(Runnable joined) {
        lanJoin.start(() -> {
            joined.run();
            if (rediscovery != null) {
                rediscovery.start();
            }
        });
        if (pools.lan() instanceof HeartbeatPool heartbeats) {
            // Heartbeats are retried much sooner than the join.
            heartbeats.whenAccepted(() -> lanJoin.succeeded(1));
        }
    }

    /** Runs the callback of {@link #join}, because another route has reached a member. Thread-safe and idempotent. */
    public void markJoined() {
        lanJoin.reportJoined();
    }

    /**
     * Ends {@link #join}. Call only once a leader is found: until then, the configured addresses may be the only route
     * to the other servers, or to the survivors of a quorum recovery. Thread-safe and idempotent.
     */
    public void completeJoin() {
        lanJoin.complete();
    }

    /** Stops without leaving. Blocks until the ports are closed. Idempotent. */
    @Override
    public void close() {
        lanJoin.stop();
        if (rediscovery != null) {
            rediscovery.stop();
        }
        if (wanJoin != null) {
            wanJoin.stop();
        }
        Pool wan = pools.wan();
        if (wan == null) {
            pools.lan().close();
            return;
        }
        ParallelTasks.run(wan::close, pools.lan()::close);
    }
}
