package dev.praetor.server.heartbeat;

import dev.praetor.agent.client.heartbeat.HeartbeatSender;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatRequestBuilder;
import dev.praetor.model.heartbeat.HeartbeatRequestCodec;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.catalog.CatalogReads;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** Three servers and agents without gossip, on a simulated network with a manual clock. */
final class Fleet implements AutoCloseable {

    /** A load balancer that picks a running server for each connection. */
    static final InetSocketAddress BALANCER = new InetSocketAddress("127.0.0.1", 9000);

    static final List<InetSocketAddress> SERVERS = IntStream.range(0, 3)
            .mapToObj(number -> new InetSocketAddress("127.0.0.1", 8300 + number))
            .toList();

    private static final Duration LATENCY = Duration.ofMillis(5);
    private static final Duration STEP = Duration.ofMillis(250);

    final TestCluster cluster = new TestCluster(3);
    final TestServer[] servers = new TestServer[3];

    /** The servers that no agent can reach: their packets are dropped. */
    final Set<Integer> silent = new HashSet<>();

    /** The nodes whose {@code serfHealth} check has been critical. */
    final Set<String> everCritical = new HashSet<>();

    private final Set<Integer> killed = new HashSet<>();
    private final List<Agent> agents = new ArrayList<>();
    private final Random random;

    Fleet(long seed, AclSettings acl) {
        random = new Random(seed);
        cluster.acl = acl;
        IntStream.range(0, 3).forEach(this::start);
        advance(3);
    }

    void start(int server) {
        killed.remove(server);
        servers[server] = cluster.start(server);
    }

    void kill(int server) {
        killed.add(server);
        servers[server].close();
        agents.forEach(agent -> agent.reset(server));
    }

    /** The in-memory log has no disk, so the first server keeps the state, unreachable, until the others have it again. */
    void restartAll(int seconds) {
        kill(1);
        kill(2);
        killed.add(0);
        agents.forEach(agent -> agent.reset(0));
        advance(seconds);
        servers[1] = cluster.start(1);
        servers[2] = cluster.start(2);
        advance(2);
        servers[0].close();
        advance(1);
        start(0);
        killed.clear();
    }

    /** Returns the running server that leads in the highest term. */
    int leader() {
        return IntStream.range(0, 3)
                .filter(number -> !killed.contains(number)
                        && servers[number].node.consensus().leadership().leading())
                .boxed()
                .max(Comparator.comparingLong(
                        number -> servers[number].node.consensus().leadership().term()))
                .orElse(-1);
    }

    static AgentDetails details(String name, int id) {
        return new AgentDetails(
                name, new UUID(1, id).toString(), "10.0.0." + id % 250, "1.21.4:x", "0.9.0+x", "", Duration.ZERO);
    }

    /** Starts an agent that knows all servers. */
    Agent join(String name) {
        return join(details(name, agents.size() + 1), "", SERVERS);
    }

    Agent join(AgentDetails details, String token, List<InetSocketAddress> configured) {
        return join(details, token, configured, SERVERS);
    }

    Agent join(
            AgentDetails details, String token, List<InetSocketAddress> configured, List<InetSocketAddress> learned) {
        return connect(new Agent(details, token), configured, learned);
    }

    /** Starts an agent that knows all servers, but can reach only the load balancer. */
    Agent joinBehindBalancer(AgentDetails details) {
        Agent agent = new Agent(details, "");
        agent.behindBalancer = true;
        return connect(agent, List.of(BALANCER), SERVERS);
    }

    private Agent connect(Agent agent, List<InetSocketAddress> configured, List<InetSocketAddress> learned) {
        agents.add(agent);
        agent.sender.setLearned(learned);
        agent.sender.addConfigured(configured);
        return agent;
    }

    /** Returns the status of a node's {@code serfHealth} check on the leader, or {@code absent}. */
    String health(String node) {
        HealthCheck check =
                CatalogReads.check(servers[leader()].node.consensus().snapshot(), node, HealthCheck.SERF_HEALTH);
        return check == null ? "absent" : check.status();
    }

    void advance(int seconds) {
        for (long step = 0; step < Duration.ofSeconds(seconds).dividedBy(STEP); step++) {
            cluster.timers.advance(STEP);
            if (leader() >= 0) {
                agents.stream()
                        .map(agent -> agent.name)
                        .filter(name -> health(name).equals(HealthCheck.CRITICAL))
                        .forEach(everCritical::add);
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
    }

    /** An agent's real sender, and its end of the network. */
    final class Agent implements HeartbeatSender.Listener, CallClient {
        final String name;
        final HeartbeatSender sender;
        final List<String> events = new ArrayList<>();
        final Set<Integer> unreachable = new HashSet<>();

        /** Whether only the load balancer can be reached. */
        boolean behindBalancer;

        /** Whether its requests lack the process secret. */
        boolean omitsSecret;

        /** Runs when the sender would resolve its configured names again. */
        Runnable onInterrupted = () -> {};

        /** Runs before the sender's next heartbeat. */
        Runnable onResponse = () -> {};

        String token;
        String tokenError = "";
        HeartbeatRequest lastRequest;
        boolean admitted;
        boolean wasAdmitted;
        String certificate = "";
        boolean frozen;
        int status;
        int calls;
        String error = "";

        private int backend = -1;
        private int lastBackend = random.nextInt(3);
        private int target = -1;
        private PendingReply<byte[]> inFlight = new PendingReply<>();
        private boolean leaving;

        Agent(AgentDetails details, String token) {
            name = details.name();
            this.token = token;
            sender = new HeartbeatSender(
                    "dc1",
                    details,
                    new HeartbeatSender.Transport(
                            this, () -> this.token, cluster.clock, cluster.timers, random, () -> {}),
                    this);
        }

        /** Returns the server that got the last heartbeat. */
        int server() {
            return target;
        }

        void leave() {
            leaving = true;
            sender.leave();
        }

        @Override
        public void responded(HeartbeatResponse response) {
            onResponse.run();
            status = response.status();
            tokenError = response.tokenError();
            admitted = response.admits();
            wasAdmitted |= admitted;
            error = "";
            response.events().forEach(event -> events.add(event.name()));
            if (leaving && status == HeartbeatAgent.LEFT) {
                sender.close();
            }
        }

        @Override
        public void failed(String reason) {
            error = reason;
            admitted = false;
        }

        @Override
        public void interrupted() {
            onInterrupted.run();
        }

        @Override
        public Reply<byte[]> call(ServerAddress address, String method, byte[] body, Duration timeout) {
            calls++;
            lastRequest = MsgpackReader.decode(body, HeartbeatRequestCodec.INSTANCE);
            boolean balanced = address.address().equals(BALANCER);
            int server = balanced ? backend() : SERVERS.indexOf(address.address());
            boolean connects = balanced || (server >= 0 && !behindBalancer);
            PendingReply<byte[]> reply = new PendingReply<>();
            target = server;
            inFlight = reply;
            cluster.timers.schedule(
                    timeout, () -> reply.fail(new CallFailedException("i/o deadline reached", connects, null)));
            send(server, connects, () -> {
                if (killed.contains(server)) {
                    reply.fail(CallFailedException.unconnected("connection refused", null));
                    return;
                }
                servers[server]
                        .node
                        .calls()
                        .call(
                                method,
                                omitsSecret ? withoutSecret(body) : body,
                                new CallOrigin(BALANCER, false, WriteOrigin.UNKNOWN, certificate))
                        .whenDone(outcome -> send(
                                server,
                                true,
                                () -> reply.complete(
                                        outcome instanceof Outcome.Failure<byte[]>(Throwable cause)
                                                ? new Outcome.Failure<>(new RemoteException(cause.getMessage()))
                                                : outcome)));
            });
            return reply;
        }

        private static byte[] withoutSecret(byte[] body) {
            HeartbeatRequest request = MsgpackReader.decode(body, HeartbeatRequestCodec.INSTANCE);
            return MsgpackWriter.encode(
                    HeartbeatRequestBuilder.from(request).processSecret("").build(), HeartbeatRequestCodec.INSTANCE);
        }

        private int backend() {
            if (backend < 0 || killed.contains(backend)) {
                // Round robin, and past the servers that refuse connections.
                backend = (lastBackend + 1) % 3;
                for (int skipped = 0; skipped < 2 && killed.contains(backend); skipped++) {
                    backend = (backend + 1) % 3;
                }
                lastBackend = backend;
            }
            return backend;
        }

        private void send(int server, boolean connects, Runnable arrival) {
            if (connects && !frozen && !silent.contains(server) && !unreachable.contains(server)) {
                cluster.timers.schedule(LATENCY, arrival);
            }
        }

        private void reset(int server) {
            if (target == server) {
                PendingReply<byte[]> broken = inFlight;
                send(server, true, () -> broken.fail(new CallFailedException("EOF", true, null)));
            }
        }

        @Override
        public void disconnect(ServerAddress address) {
            if (address.address().equals(BALANCER)) {
                backend = -1;
            }
        }

        @Override
        public void close() {
            sender.close();
        }
    }
}
