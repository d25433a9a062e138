package dev.praetor.bench.agents;

import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.ClientRouter;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.rpc.select.ServerRebalancer;
import dev.praetor.server.members.HeartbeatMembers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * An idle client agent without gossip, as the servers see it. The heartbeats, routing, server health, connection pool and
 * rebalancing are the real agent's code, and {@link IdleRequests} imitates the rest. It has its own loopback address, but no
 * thread. Thread-safe.
 */
public final class SimulatedAgent {

    static final String DATACENTER = "dc1";

    private static final int ADDRESSES_PER_BLOCK = 250;

    /** The defaults of {@code limits.rpc_client_timeout} and {@code limits.rpc_hold_timeout}. */
    private static final CallTimes TIMES =
            new CallTimes(() -> Duration.ofMinutes(1), Duration.ofSeconds(7), QueryTimes.DEFAULT);

    private final String node;
    private final Timers timers;
    private final Random random = new Random();
    private final ConnectionPool connections;
    private final HeartbeatSender sender;
    private final ServerHealth health;
    private final LeaderHold hold;
    private final IdleRequests requests;
    private final ServerRebalancer rebalancer;
    private final AtomicBoolean isFirstRebalance = new AtomicBoolean(true);

    private volatile @Nullable InetAddress server;
    private volatile long joinIndex;
    private volatile boolean wasFailed;
    private volatile String error = "";

    SimulatedAgent(
            Credentials credentials,
            Loops loops,
            TransportSecurity tls,
            Timers timers,
            RetryPacer heartbeatRetries,
            RetryPacer otherRetries) {
        this.node = credentials.node();
        this.timers = timers;
        InetAddress address = address(credentials.number());
        connections = new ConnectionPool(new Dialer(loops, tls, address), PoolSettings.WITHOUT_GOSSIP);
        sender = new HeartbeatSender(
                DATACENTER,
                HeartbeatMembers.describe(
                        node, UUID.randomUUID().toString(), address, credentials.enrollment(), Duration.ZERO),
                new HeartbeatSender.Transport(
                        connections, credentials::token, Clock.SYSTEM, heartbeatRetries, random, () -> {}),
                new Responses());
        health = new ServerHealth(
                sender,
                new ServerProbe(connections),
                new ServerHealth.Context(Network.LAN, Clock.SYSTEM, otherRetries, loops.of(0), random, () -> {}));
        hold = LeaderHold.ofClient(TIMES.hold(), otherRetries, loops.of(0), random);
        Router router = new ClientRouter(new ServerClient(connections, health, TIMES, Clock.SYSTEM), hold);
        requests = new IdleRequests(node, credentials.token(), router, sender::members, timers);
        rebalancer = new ServerRebalancer(
                () -> List.of(health), new ServerProbe(connections)::ping, this::scheduleRebalance, random);
    }

    /** Servers use addresses from 127.64.0.0. */
    private static InetAddress address(int number) {
        int block = number / ADDRESSES_PER_BLOCK;
        return GoAddress.of("127." + (1 + block / 256) + "." + block % 256 + "." + (1 + number % ADDRESSES_PER_BLOCK));
    }

    /** The first round comes at a random point of its period, as in a fleet that has been running for a long time. */
    private Timers.Timeout scheduleRebalance(Duration delay, Runnable task) {
        return timers.schedule(
                isFirstRebalance.getAndSet(false) ? Duration.ofNanos(random.nextLong(delay.toNanos())) : delay, task);
    }

    private final class Responses implements HeartbeatSender.Listener {

        @Override
        public void responded(HeartbeatResponse response) {
            server = sender.server().address().getAddress();
            if (joinIndex != 0) {
                // The index reveals a failure even if the agent has rejoined since.
                wasFailed |= response.statusIndex() > joinIndex;
            } else if (response.status() == HeartbeatAgent.ALIVE) {
                joinIndex = response.statusIndex();
                requests.start();
            }
        }

        @Override
        public void failed(String reason) {
            error = reason;
        }
    }

    /** Starts sending heartbeats to one of the servers' RPC addresses. */
    public void start(List<InetSocketAddress> servers) {
        sender.setLearned(servers);
    }

    /** Starts rebalancing and polling at the rates of an agent that has run for a while in the complete fleet. */
    public void startPeriodicWork() {
        requests.startPolling();
        rebalancer.start();
    }

    public String node() {
        return node;
    }

    /** Returns the address of the server that last responded, or null before the first response. */
    public @Nullable InetAddress server() {
        return server;
    }

    public boolean hasJoined() {
        return joinIndex != 0;
    }

    /** Returns whether a response has shown that the leader declared this agent failed. */
    public boolean wasFailed() {
        return wasFailed;
    }

    /** Returns why a round of heartbeats last failed, or an empty string. */
    public String error() {
        return error;
    }

    /** Returns the number of servers that the agent has a connection to. */
    public int connections() {
        return connections.size();
    }

    /** Returns the number of requests other than heartbeats that have succeeded. */
    public int otherRequests() {
        return requests.succeeded();
    }

    /** Stops without leaving, like a killed process. Idempotent. */
    public void kill() {
        rebalancer.close();
        requests.close();
        health.close();
        hold.close();
        sender.close();
        connections.close();
    }
}
