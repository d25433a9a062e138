package dev.praetor.server.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.ClientRouter;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.Rejection;
import dev.praetor.rpc.select.SentCall;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.rpc.select.ServerRebalancer;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.snapshot.SnapshotClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A server's routes to other datacenters, through the servers in the WAN pool. A datacenter is known until its last server
 * leaves. Thread-safe. Closed by its creator.
 */
public final class DatacenterRoutes implements DatacenterCalls, PoolListener, AutoCloseable {
    private final String local;
    private final Map<String, RemoteDatacenter> others = new ConcurrentHashMap<>();
    private final Supplier<RemoteDatacenter> factory;
    private final ServerLinks.SnapshotDialer dialer;
    private volatile Runnable stop = () -> {};

    private DatacenterRoutes(String local, Supplier<RemoteDatacenter> factory, ServerLinks.SnapshotDialer dialer) {
        this.local = local;
        this.factory = factory;
        this.dialer = dialer;
    }

    /** Returns the empty routes of a server without a network. */
    public static DatacenterRoutes none(String local) {
        return new DatacenterRoutes(local, DatacenterRoutes::noNetwork, _ -> noNetwork());
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // never returns
    private static <T> T noNetwork() {
        throw new IllegalStateException("this server has no network connection");
    }

    /**
     * Starts tracking the members of the WAN pool.
     *
     * @param local the local datacenter
     * @param isLocal whether a token is local to this datacenter and so must not be forwarded
     */
    public static DatacenterRoutes start(
            String local,
            Pools pools,
            ServerLinks links,
            ServerHealth.Context context,
            CallTimes times,
            Predicate<String> isLocal) {
        ServerProbe probe = new ServerProbe(links.calls());
        Clock clock = context.clock();
        LeaderHold hold = LeaderHold.ofClient(times.hold(), context.timers(), context.executor(), context.random());
        Function<Destination, ServerClient> clients = ServerClient.sharingCache(links.calls(), times, clock, isLocal);
        Function<ServerHealth, Router> routing =
                health -> new ClientRouter(clients.apply(health), hold).untilOutage(health, clock);
        DatacenterRoutes routes =
                new DatacenterRoutes(local, () -> new RemoteDatacenter(probe, context, routing), links.snapshots());
        ServerRebalancer rebalancer = new ServerRebalancer(
                () -> routes.others.values().stream()
                        .map(remote -> remote.health)
                        .toList(),
                probe::ping,
                context.timers(),
                context.random());
        routes.stop = () -> {
            rebalancer.close();
            hold.close();
        };
        Pool wan = pools.wan();
        if (wan != null) {
            pools.wanEvents().add(routes);
            wan.members().stream()
                    .filter(member -> member.status() != MemberStatus.LEFT)
                    .forEach(member -> routes.member(new MemberEvent(MemberEvent.Kind.UPDATED, member)));
            rebalancer.start();
        }
        return routes;
    }

    @Override
    public void member(MemberEvent event) {
        ServerMember server = ServerMember.of(event.member());
        if (server != null && !server.datacenter().equals(local)) {
            others.compute(server.datacenter(), (_, known) -> {
                RemoteDatacenter remote = known == null ? factory.get() : known;
                return remote.update(event.kind(), server) ? remote : null;
            });
        }
    }

    @Override
    public void event(UserEvent event) {}

    @Override
    public List<String> names() {
        return others.keySet().stream().sorted().toList();
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(String datacenter, Method<Q, R> method, Q request, Caller caller) {
        try {
            return reachable(datacenter).router.call(method, request, caller);
        } catch (RpcException unreachable) {
            return Reply.failed(unreachable);
        }
    }

    private RemoteDatacenter reachable(String datacenter) {
        RemoteDatacenter remote = others.get(datacenter);
        if (remote == null) {
            throw new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, NO_PATH);
        }
        if (remote.health.isUnreachable()) {
            throw new RpcException("Remote DC has no server currently reachable");
        }
        return remote;
    }

    /** Returns the selector of a datacenter. It remains valid if the datacenter leaves and joins again. */
    public Destination servers(String datacenter) {
        return new Destination() {
            @Override
            public ServerAddress server() {
                return reachable(datacenter).health.server();
            }

            @Override
            public void failed(ServerAddress server, String method, String reason) {
                RemoteDatacenter remote = others.get(datacenter);
                if (remote != null) {
                    remote.health.failed(server, method, reason);
                }
            }

            @Override
            public void dialFailed(ServerAddress server) {
                RemoteDatacenter remote = others.get(datacenter);
                if (remote != null) {
                    remote.health.dialFailed(server);
                }
            }

            @Override
            public Reply<Optional<ServerAddress>> substitute(ServerAddress rejecting, Rejection rejection) {
                RemoteDatacenter remote = others.get(datacenter);
                return remote == null ? Reply.of(Optional.empty()) : remote.health.substitute(rejecting, rejection);
            }

            @Override
            public <T> Reply<T> track(ServerAddress server, SentCall<T> call) {
                RemoteDatacenter remote = others.get(datacenter);
                return remote == null ? call.reply() : remote.health.track(server, call);
            }
        };
    }

    /** Returns a service that forwards one snapshot request to the datacenter. */
    public SnapshotService snapshots(String datacenter, Executor threads) {
        RemoteDatacenter remote = others.get(datacenter);
        // As in Consul, an unreachable datacenter is reported like an unknown one. The local one is never known.
        Destination servers = servers(remote != null && remote.health.isUnreachable() ? local : datacenter);
        return new DatacenterSnapshots(new SnapshotClient(servers, dialer, threads));
    }

    @Override
    public void close() {
        stop.run();
        others.values().forEach(remote -> remote.health.close());
    }
}
