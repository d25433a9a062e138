package dev.praetor.agent;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.ServerNetwork;
import dev.praetor.agent.connect.RootsQuery;
import dev.praetor.agent.stream.ConsulPeering;
import dev.praetor.agent.telemetry.LeaderTelemetry;
import dev.praetor.agent.telemetry.LogTelemetry;
import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.mesh.leaf.Watch;
import dev.praetor.migration.Coordinator;
import dev.praetor.migration.settings.SettingsGuard;
import dev.praetor.migration.standby.PeerPipes;
import dev.praetor.migration.standby.Standby;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.ServerExtensions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.settings.ServerSettings;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server with {@code migration.from_consul}. No other agent loads the migration's classes. */
final class MigrationModule {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    private final Standby standby;
    private final SettingsGuard guard;
    private final ServerNode node;
    private final ServerNetwork network;
    private final ConsulPeering peering;
    private @Nullable Watch rootsWatch;
    private volatile List<CARoot> consulRoots = List.of();

    /** Starts the server. Blocks while reading the Raft log. */
    MigrationModule(
            AgentContext agent,
            ServerSettings settings,
            GossipPools gossip,
            @Nullable ServerNetwork network,
            ServerExtensions extensions) {
        if (network == null) {
            throw new IllegalArgumentException("migration.from_consul needs a server port");
        }
        this.network = network;
        standby = new Standby(
                settings,
                gossip.pools(),
                network.links(),
                new Standby.Tools(
                        agent.clock,
                        agent.timers,
                        agent.blocking,
                        agent.config.remoteAcls(),
                        agent.access.observer(),
                        agent.host.fatal()));
        StandbySettings compared = new StandbySettings(agent, gossip);
        guard = new SettingsGuard(standby, compared, compared, agent.clock, agent.timers, agent.blocking);
        Coordinator coordinator = new Coordinator(standby, network.dialer(), compared, this::callServer);
        network.wrapRaftPort(coordinator::raftPort);
        node = ServerNode.start(
                settings,
                agent.clock,
                agent.timers,
                gossip.pools(),
                new LogTelemetry(agent.metrics),
                new LeaderTelemetry(agent.metrics),
                standby.links(),
                agent.host.fatal(),
                extensions.migrating(standby, coordinator, List.of(standby, coordinator)));
        // Consul serves peering only over gRPC, which this server's own port relays.
        ServerAddress self = Objects.requireNonNull(gossip.servers().server(agent.nodeId));
        peering = new ConsulPeering(standby::relays, network.dialer(), () -> self, standby.times(), agent.timers);
        guard.start();
    }

    private <Q, R> Reply<RpcResponse<R>> callServer(Method<Q, R> method, Q request, Caller caller) {
        Reply<RpcResponse<R>> overGrpc = peering.tryCall(method, request);
        return overGrpc != null ? overGrpc : node.router().call(method, request, caller);
    }

    /** Returns whether Consul's servers still handle this server's RPCs. */
    boolean relays() {
        return standby.relays();
    }

    ServerNode node() {
        return node;
    }

    Router router() {
        return this::callServer;
    }

    /** Returns the roots that sign the certificates of client agents. A standby follows Consul's. Call it once. */
    Supplier<List<CARoot>> meshRoots(AgentContext agent, Supplier<List<CARoot>> stored) {
        RootsQuery query = new RootsQuery(
                router(), agent.config.node().datacenter(), agent.config.queryTimes(), agent.host.time());
        rootsWatch = query.follow(new Watch.Listener<>() {
            @Override
            public void changed(IndexedCARoots roots) {
                consulRoots = roots.all();
            }

            @Override
            public void failed(Throwable cause) {
                LOG.atWarn()
                        .addKeyValue("error", cause.getMessage())
                        .log("failed to read the CA roots for client agents");
            }
        });
        return () -> standby.relays() ? consulRoots : stored.get();
    }

    /** Wraps the gRPC methods of the server port. */
    Methods serverPort(Methods local) {
        return standby.connections().serverPort(local, network.dialer());
    }

    PeerPipes peers() {
        return standby.peers();
    }

    /** Wraps the handler of an external gRPC port. */
    ChannelTakeover externalPort(ChannelTakeover local, GrpcLimits limits) {
        Status unavailable =
                new Status(Status.Code.UNAVAILABLE, "this server is a standby; use one of Consul's servers");
        return standby.connections().externalPort(local, new GrpcPort(Methods.rejecting(unavailable), limits));
    }

    void close() {
        guard.close();
        if (rootsWatch != null) {
            rootsWatch.close();
        }
        peering.close();
    }
}
