package dev.praetor.server.wan;

import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerRebalancer;
import dev.praetor.server.route.CallTimes;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.route.PeerClient;
import dev.praetor.server.route.ServerClient;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A server's routes to other datacenters, through the servers in the WAN pool. Thread-safe. Closed by its creator. */
public final class DatacenterRoutes implements AutoCloseable {

    private final Datacenters datacenters;
    private final ServerLinks.SnapshotDialer snapshotDialer;
    private final DatacenterCalls calls;
    private final Runnable stop;

    private DatacenterRoutes(
            Datacenters datacenters, ServerLinks.SnapshotDialer snapshotDialer, DatacenterCalls calls, Runnable stop) {
        this.datacenters = datacenters;
        this.snapshotDialer = snapshotDialer;
        this.calls = calls;
        this.stop = stop;
    }

    /** Returns the empty routes of a server without a network. */
    public static DatacenterRoutes none(String datacenter) {
        return new DatacenterRoutes(
                new Datacenters(datacenter),
                server -> {
                    throw new IllegalStateException("no network connection to " + server.hostAndPort());
                },
                new NoRemoteDatacenters(),
                () -> {});
    }

    /**
     * Starts tracking the members of the WAN pool.
     *
     * @param datacenter the local datacenter
     * @param times the RPC timeouts
     * @param isLocal whether a token is local to this datacenter and so must not be forwarded
     */
    public static DatacenterRoutes start(
            String datacenter,
            Pools pools,
            ServerLinks links,
            Timers timers,
            RandomGenerator random,
            CallTimes times,
            Predicate<String> isLocal) {
        Datacenters datacenters = new Datacenters(datacenter);
        PeerClient client = new PeerClient(links.calls());
        ServerRebalancer rebalancer = new ServerRebalancer(
                () -> datacenters.names().stream()
                        .map(name -> new DatacenterServers(datacenters, name, random))
                        .toList(),
                client,
                timers,
                random);
        Pool wan = pools.wan();
        if (wan != null) {
            pools.wanEvents().add(datacenters);
            datacenters.addMembers(wan.members());
            rebalancer.start();
        }
        return new DatacenterRoutes(
                datacenters,
                links.snapshots(),
                new DatacenterClient(datacenters, client, times, isLocal),
                rebalancer::close);
    }

    /** Returns the RPC client for other datacenters. */
    public DatacenterCalls calls() {
        return calls;
    }

    /** Returns a destination that selects a server in the datacenter for each RPC. */
    public ServerClient.Destination servers(String datacenter) {
        return new ServerClient.Destination() {
            @Override
            public ServerAddress server() {
                return datacenters.server(datacenter);
            }

            @Override
            public void failed(ServerAddress server, String method, String reason) {
                datacenters.failed(server);
            }
        };
    }

    /** Returns a service that forwards snapshot requests to the datacenter. */
    public SnapshotService snapshots(String datacenter, Executor threads) {
        return new DatacenterSnapshots(datacenters, datacenter, snapshotDialer, threads);
    }

    @Override
    public void close() {
        stop.run();
    }
}
