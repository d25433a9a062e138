package dev.praetor.agent.client;

import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.heartbeat.AdvertisedServer;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatResponseBuilder;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.ClientRouter;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.Network;
import dev.praetor.rpc.select.ServerChoice;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.members.GossipServers;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A model of three servers and the network to them, on a manual clock. The agents in front of them are real. */
final class SimulatedServers implements CallClient {

    enum Fault {
        NONE,
        FROZEN,
        CRASHED,
        /** New calls fail when their dial times out. */
        UNREACHABLE,
        LEADERLESS,
        /** Knows the leader, but cannot forward to it. */
        ONE_WAY,
        LAGGING,
        RATE_LIMITED,
        /** Connections to other datacenters, including the primary, are refused. */
        NO_ROUTE,
        /** Like {@link #NO_ROUTE}, but only after a dial's timeout. */
        SILENT_ROUTE
    }

    /** A request that was sent. */
    record Request(ServerAddress server, String method, QueryOptions options) {}

    private static final Duration HOLD = Duration.ofSeconds(7);
    private static final Duration POLL = Duration.ofMillis(10);

    final ManualClock clock = new ManualClock();
    final ManualTimers timers = new ManualTimers(clock);
    final List<Request> requests = new ArrayList<>();
    Duration latency = Duration.ofMillis(2);

    /** The datacenter's size as the agents see it. */
    int members = 10;

    /** A blocking query returns when this exceeds its index. */
    long index = 1;

    /** The number of calls that were canceled before their response. */
    int cancellations;

    /** How much longer a server's first calls take. */
    Duration handshake = Duration.ZERO;

    /** Returns the error with which a server rejects a request, or null. */
    Function<Request, String> errors = _ -> null;

    private final Map<ServerAddress, Long> connectedAt = new HashMap<>();
    private final Map<InetSocketAddress, Fault> faults = new HashMap<>();
    private final LanServers lan = new LanServers(
            "dc1",
            () -> IntStream.range(1, 4).mapToObj(SimulatedServers::member).toList());

    SimulatedServers() {
        lan.refresh();
    }

    static Member member(int number) {
        return new Member(
                "s" + number,
                new InetSocketAddress("127.0.0." + number, 8301),
                Map.of(
                        "role",
                        "consul",
                        "dc",
                        "dc1",
                        "id",
                        "id" + number,
                        "port",
                        "8300",
                        "vsn",
                        "2",
                        "build",
                        "1.21.4"),
                MemberStatus.ALIVE,
                new Member.Versions(1, 5, 2, 2, 5, 4));
    }

    void inject(ServerAddress server, Fault fault) {
        faults.put(server.address(), fault);
    }

    List<ServerMember> alive() {
        return lan.alive();
    }

    /** Returns an agent without gossip that reaches every server directly. */
    Agent agentWithoutGossip(long seed) {
        HeartbeatSender sender = new HeartbeatSender(
                "dc1",
                new AgentDetails("edge", "", "", "", "", "", Duration.ZERO),
                new HeartbeatSender.Transport(this, () -> "", clock, timers, new Random(seed), () -> {}),
                new HeartbeatSender.Listener() {
                    @Override
                    public void responded(HeartbeatResponse response) {}

                    @Override
                    public void failed(String reason) {}
                });
        sender.setLearned(
                alive().stream().map(server -> server.rpcAddress().address()).toList());
        timers.advance(Duration.ofSeconds(1));
        return new Agent(seed, sender, this);
    }

    void injectEverywhere(Fault fault) {
        lan.alive().forEach(server -> inject(server.rpcAddress(), fault));
    }

    /** A round-robin load balancer without health checks, and an agent without gossip that can reach nothing else. */
    final class Balancer implements CallClient, HeartbeatSender.Listener {
        private static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.100", 8300);

        final Agent agent;
        int connections = 1;

        /** How often the agent would have resolved its configured names again. */
        int interruptions;

        private final List<ServerAddress> backends =
                lan.alive().stream().map(ServerMember::rpcAddress).toList();

        Balancer(long seed) {
            HeartbeatSender sender = new HeartbeatSender(
                    "dc1",
                    new AgentDetails("edge", "", "", "", "", "", Duration.ZERO),
                    new HeartbeatSender.Transport(this, () -> "", clock, timers, new Random(seed), () -> {}),
                    this);
            agent = new Agent(seed, sender, this);
            sender.addConfigured(List.of(ADDRESS));
            timers.advance(Duration.ofSeconds(1));
            sender.setLearned(backends.stream().map(ServerAddress::address).toList());
        }

        /** Returns the server that the current connection leads to. */
        ServerAddress backend() {
            return backends.get(connections % backends.size());
        }

        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            if (server.address().equals(ADDRESS)) {
                return SimulatedServers.this.call(backend(), method, body, timeout);
            }
            return unreachable(timeout);
        }

        @Override
        public void disconnect(ServerAddress server) {
            connections += server.address().equals(ADDRESS) ? 1 : 0;
        }

        @Override
        public void responded(HeartbeatResponse response) {}

        @Override
        public void interrupted() {
            interruptions++;
        }

        @Override
        public void failed(String reason) {}

        @Override
        public void close() {}
    }

    private Reply<byte[]> unreachable(Duration timeout) {
        PendingReply<byte[]> reply = new PendingReply<>();
        timers.schedule(
                Collections.min(List.of(timeout, Dialer.TIMEOUT)),
                () -> reply.fail(CallFailedException.unconnected("i/o timeout", null)));
        return reply;
    }

    /** A client agent's routing. */
    final class Agent {
        final ServerHealth health;
        final ClientRouter router;
        int switches;

        Agent(long seed) {
            this(
                    seed,
                    new GossipServers(lan::alive, () -> members, _ -> false, new Random(seed), () -> {}),
                    SimulatedServers.this);
        }

        Agent(long seed, ServerChoice choice, CallClient network) {
            Random random = new Random(seed);
            health = new ServerHealth(
                    choice,
                    new ServerProbe(network),
                    new ServerHealth.Context(Network.LAN, clock, timers, Runnable::run, random, () -> switches++));
            CallTimes times = new CallTimes(() -> Duration.ofSeconds(60), HOLD, QueryTimes.DEFAULT);
            router = new ClientRouter(
                    new ServerClient(network, health, times, clock),
                    LeaderHold.ofClient(HOLD, timers, Runnable::run, random));
        }
    }

    @Override
    public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
        if (faults.get(server.address()) == Fault.UNREACHABLE) {
            return unreachable(timeout);
        }
        return new Call<>(server, AllMethods.find(method), body, timeout).reply;
    }

    private final class Call<Q, R> {
        private final ServerAddress server;
        private final Method<Q, R> method;
        private final Q request;
        private final QueryOptions options;
        private final long sentAt = clock.nanoTime();
        private final Duration timeout;
        private final PendingReply<byte[]> reply = new PendingReply<>(() -> {
            cancelled = true;
            cancellations++;
        });
        private boolean cancelled;

        /** A server holds a call from the moment that it loses its leader, however long the call was parked before. */
        private long leaderSeenAt = sentAt;

        Call(ServerAddress server, Method<Q, R> method, byte[] body, Duration timeout) {
            this.server = server;
            this.method = method;
            this.timeout = timeout;
            request = CallBodies.decode(body, method.requestCodec());
            options = method.routing().optionsOf(request);
            requests.add(new Request(server, method.name(), options));
            if (fault() == Fault.CRASHED) {
                reply.fail(CallFailedException.unconnected("connection refused", null));
            } else {
                long ready = connectedAt.computeIfAbsent(server, _ -> sentAt + handshake.toNanos());
                timers.schedule(latency.plusNanos(Math.max(0, ready - sentAt)), this::poll);
            }
        }

        private Fault fault() {
            return faults.getOrDefault(server.address(), Fault.NONE);
        }

        private boolean hasWaited(Duration time) {
            return clock.nanoTime() - sentAt >= time.toNanos();
        }

        private boolean isHeldHeartbeat() {
            return method.equals(HeartbeatMethods.HEARTBEAT)
                    && timeout.equals(HeartbeatTimings.DEFAULT.overdue())
                    && !hasWaited(HeartbeatTimings.DEFAULT.interval());
        }

        private void poll() {
            boolean needsLeader = method.routing().kind() == Routing.Kind.LEADER
                    && !method.routing().acceptsStale(request);
            BooleanSupplier parked =
                    () -> options != null && options.minQueryIndex() >= index && !hasWaited(options.maxQueryTime());
            Fault fault = fault();
            if (cancelled) {
                return;
            }
            leaderSeenAt = fault == Fault.LEADERLESS ? leaderSeenAt : clock.nanoTime();
            String error = errors.apply(new Request(server, method.name(), options));
            boolean remote = !method.routing().targets("dc1", request) || method.equals(AclMethods.TOKEN_READ);
            if (fault == Fault.CRASHED || hasWaited(timeout)) {
                reply.fail(new CallFailedException("EOF", true, null));
            } else if (error != null) {
                reply.fail(new RemoteException(error));
            } else if (remote
                    && (fault == Fault.NO_ROUTE || (fault == Fault.SILENT_ROUTE && hasWaited(Dialer.TIMEOUT)))) {
                reply.fail(new RemoteException("rpc error getting client: failed to get conn"));
            } else if (fault == Fault.RATE_LIMITED && method.routing().kind() == Routing.Kind.LEADER) {
                reply.fail(new RemoteException("rate limit exceeded, try again later or against a different server"));
            } else if (fault == Fault.LEADERLESS && needsLeader && clock.nanoTime() - leaderSeenAt >= HOLD.toNanos()) {
                reply.fail(new RemoteException(LeaderHold.NO_LEADER));
            } else if (fault == Fault.FROZEN
                    || (remote && fault == Fault.SILENT_ROUTE)
                    || (needsLeader && (fault == Fault.LEADERLESS || fault == Fault.ONE_WAY))
                    || parked.getAsBoolean()
                    || isHeldHeartbeat()
                    || (options != null && options.minQueryIndex() > 0 && !needsLeader && fault == Fault.LAGGING)) {
                timers.schedule(POLL, this::poll);
            } else {
                reply.succeed(CallBodies.encode(response(fault), method.replyCodec()));
            }
        }

        @SuppressWarnings("unchecked")
        private R response(Fault fault) {
            if (method.equals(StatusMethods.LEADER)) {
                return (R) (fault == Fault.LEADERLESS ? "" : "127.0.0.1:8300");
            }
            if (method.equals(HeartbeatMethods.HEARTBEAT)) {
                return (R) HeartbeatResponseBuilder.from(
                                (HeartbeatResponse) method.replyCodec().zero())
                        .timeout(HeartbeatTimings.DEFAULT.timeout())
                        .members(members)
                        .servers(alive().stream()
                                .map(each -> new AdvertisedServer(
                                        each.name(), "", 0, each.member().tags(), true))
                                .toList())
                        .cutOff(fault == Fault.LEADERLESS)
                        .build();
            }
            Duration contact = Duration.ofSeconds(fault == Fault.LAGGING ? 30 : 0);
            QueryMeta meta = new QueryMeta(index, contact, fault != Fault.LEADERLESS, "", false, 0, false);
            return method.equals(HealthMethods.SERVICE_NODES)
                    ? (R) new IndexedCheckServiceNodes(List.of(), meta)
                    : method.replyCodec().zero();
        }
    }

    @Override
    public void close() {}
}
