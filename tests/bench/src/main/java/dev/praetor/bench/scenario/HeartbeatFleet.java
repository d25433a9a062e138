package dev.praetor.bench.scenario;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.praetor.bench.agents.SimulatedAgent;
import dev.praetor.bench.agents.SimulatedFleet;
import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.DefaultCluster;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Signals;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Measures three servers while thousands of simulated agents without gossip join them and stay idle, while servers
 * freeze, and while the leader dies. A few agents really stop, to show that failures are still detected. Not thread-safe.
 */
public final class HeartbeatFleet {

    public static final String NAME = "fleet";

    /** The agents start as in a rollout: this many at a time are connecting. */
    private static final int CONNECTING = 64;

    /** The number of agents that are killed while the cluster is healthy, and again together with the leader. */
    private static final int VICTIMS = 3;

    /** An agent that moves has connections to two or three servers for a while, and a freeze moves up to half of them. */
    private static final int FILES_PER_AGENT = 2;

    private static final List<Duration> FREEZES = List.of(Duration.ofMillis(500), Duration.ofMinutes(1));

    /** Longer than the heartbeat timeout, so that an agent that a freeze has cut off fails within it. */
    private static final Duration AFTER_FREEZE = Duration.ofSeconds(25);

    private static final Pattern NODE = Pattern.compile("\"Node\": ?\"(agent-\\d+)\"");

    /**
     * The size and duration of a run.
     *
     * @param idle how long to measure the idle CPU time
     * @param limit the run fails after this time, and reports the results so far
     */
    public record Settings(int agents, Duration idle, Duration limit) {
        public static final int MIN_AGENTS = 50;
    }

    private final Settings settings;
    private final DefaultCluster servers;
    private final SimulatedFleet fleet;
    private final long started = System.nanoTime();
    private final List<Measurement> results = new ArrayList<>();
    private final Set<String> killed = new HashSet<>();
    /** The running agents whose {@code serfHealth} check was seen critical. */
    private final Set<String> falselyFailed = new HashSet<>();

    private List<SimulatedAgent> running = List.of();

    private HeartbeatFleet(Settings settings, DefaultCluster servers, SimulatedFleet fleet) {
        this.settings = settings;
        this.servers = servers;
        this.fleet = fleet;
    }

    public static Outcome measure(String executable, Settings settings) throws IOException, InterruptedException {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getMaxFileDescriptorCount() < (long) settings.agents() * FILES_PER_AGENT) {
            System.err.printf(
                    "%s: %d agents need more than the limit of %d open files; raise ulimit -Hn, or lower -agents%n",
                    NAME, settings.agents(), system.getMaxFileDescriptorCount());
            return new Outcome(List.of(), false);
        }
        try (DefaultCluster servers = new DefaultCluster(executable, 0, List.of());
                SimulatedFleet fleet = new SimulatedFleet()) {
            HeartbeatFleet run = new HeartbeatFleet(settings, servers, fleet);
            boolean passed = run.run();
            return new Outcome(run.results, passed);
        }
    }

    private boolean run() throws IOException, InterruptedException {
        try {
            servers.enroll();
            double empty = heapBytes();
            enroll();
            join();
            stayIdle();
            double grown = (heapBytes() - empty) / settings.agents();
            add("heap per agent, on the average server", "KB", grown / DefaultCluster.SERVERS / 1e3);
            add("heap per agent, on all servers together", "KB", grown / 1e3);
            long elections = freezeServers();
            killLeader();
            add("false failures", "agents", countFalseFailures());
            running.stream()
                    .filter(agent -> falselyFailed.contains(agent.node()))
                    .limit(3)
                    .forEach(agent -> System.err.println("the last error of " + agent.node() + ": " + agent.error()));
            measureConnections();
            return falselyFailed.isEmpty() && elections == 0;
        } catch (IOException failure) {
            System.err.println(NAME + ": " + failure.getMessage());
            running.stream()
                    .map(SimulatedAgent::error)
                    .filter(error -> !error.isEmpty())
                    .findFirst()
                    .ifPresent(error -> System.err.println("an agent's last error: " + error));
            for (int number : servers.running()) {
                System.err.println("the log of server " + number + " ends with:\n" + servers.logTail(number));
            }
            return false;
        }
    }

    private void enroll() throws IOException, InterruptedException {
        double start = seconds();
        long cpu = servers.process().cpuMicros();
        String token = servers.createJoinToken(false, settings.agents());
        List<Future<?>> clients = fleet.enroll(servers.http(servers.leader()), token, settings.agents());
        await("the enrollments", () -> clients.stream().allMatch(Future::isDone));
        for (Future<?> client : clients) {
            try {
                client.get();
            } catch (ExecutionException failure) {
                throw new IOException("an enrollment failed: " + failure.getCause(), failure);
            }
        }
        running = fleet.agents();
        add("time to enroll", "s", seconds() - start);
        add("server CPU per enrollment", "ms", cpuMillisSince(cpu) / settings.agents());
    }

    private void join() throws IOException {
        double start = seconds();
        long cpu = servers.process().cpuMicros();
        List<InetSocketAddress> addresses = servers.rpc();
        List<SimulatedAgent> connecting = new ArrayList<>();
        for (SimulatedAgent agent : running) {
            while (connecting.size() >= CONNECTING) {
                pause("the agents to connect", 20);
                connecting.removeIf(each -> each.server() != null);
            }
            agent.start(addresses);
            connecting.add(agent);
        }
        await("the agents to join", () -> running.stream().allMatch(SimulatedAgent::hasJoined));
        await("a complete catalog", () -> nodesThatAre("passing").size() == settings.agents());
        add("time to join, until all are passing", "s", seconds() - start);
        add("server CPU per join", "ms", cpuMillisSince(cpu) / settings.agents());
    }

    /** The wait for the victims also lets the servers finish the work and the compilation that the joins caused. */
    private void stayIdle() throws IOException {
        running.forEach(SimulatedAgent::startPeriodicWork);
        double start = seconds();
        kill(running);
        await("the killed agents to fail", this::haveKilledAgentsFailed);
        add("time to detect killed agents", "s", seconds() - start);

        start = seconds();
        long cpu = servers.process().cpuMicros();
        long ownCpu = ProcessMetrics.self().cpuMicros();
        int requests = sum(SimulatedAgent::otherRequests);
        long handshakes = fleet.handshakes();
        while (seconds() - start < settings.idle().toSeconds()) {
            pause("the end of the idle time", 100);
        }
        double time = seconds() - start;
        add("idle CPU of all servers", "millicores", cpuMillisSince(cpu) / time);
        add("idle CPU of the generator", "millicores", (ProcessMetrics.self().cpuMicros() - ownCpu) / 1e3 / time);
        add("idle requests besides heartbeats", "1/s", (sum(SimulatedAgent::otherRequests) - requests) / time);
        add("idle handshakes, from rebalancing", "1/s", (fleet.handshakes() - handshakes) / time);
        add("connections", "", sum(SimulatedAgent::connections));
    }

    /** Returns the number of elections beyond the one that must replace a leader that stays frozen. */
    private long freezeServers() throws IOException {
        long elections = 0;
        try (Signals signals = new Signals()) {
            for (Duration time : FREEZES) {
                elections += freeze(signals, false, time);
                elections += Math.max(0, freeze(signals, true, time) - (time.toSeconds() > 0 ? 1 : 0));
            }
        }
        add("further elections after freezes", "", (double) elections);
        return elections;
    }

    /** Returns by how much the Raft term grew. */
    private long freeze(Signals signals, boolean isLeader, Duration time) throws IOException {
        await("a leader", () -> servers.leader() >= 0);
        int victim = (servers.leader() + (isLeader ? 0 : 1)) % DefaultCluster.SERVERS;
        InetAddress address = servers.rpc().get(victim).getAddress();
        List<SimulatedAgent> affected =
                running.stream().filter(agent -> address.equals(agent.server())).toList();
        String label = "%s frozen for %d ms, ".formatted(isLeader ? "leader" : "follower", time.toMillis());
        long term = term();
        long dials = fleet.dials();
        long handshakes = fleet.handshakes();
        fleet.takeLongestStall();
        signals.pause(servers.pid(victim));
        try {
            Pause.ofMillis(time.toMillis());
        } finally {
            signals.resume(servers.pid(victim));
        }
        Pause.ofMillis(AFTER_FREEZE.toMillis());
        await("the catalog", this::haveKilledAgentsFailed);
        long elections = term() - term;
        add(label + "its agents", "agents", affected.size());
        add(label + "agents that moved", "agents", (double) affected.stream()
                .filter(agent -> !address.equals(agent.server()))
                .count());
        add(label + "handshakes begun", "", (double) (fleet.dials() - dials));
        add(label + "handshakes completed", "", (double) (fleet.handshakes() - handshakes));
        add(label + "longest stall of the generator", "ms", (double)
                fleet.takeLongestStall().toMillis());
        add(label + "elections", "", (double) elections);
        add(label + "false failures so far", "agents", countFalseFailures());
        return elections;
    }

    /** The catalog shows the failed agents that have not returned, and an agent that has returned knows of its failure. */
    private int countFalseFailures() {
        running.stream().filter(SimulatedAgent::wasFailed).forEach(agent -> falselyFailed.add(agent.node()));
        return falselyFailed.size();
    }

    private long term() throws IOException {
        long term = 0;
        for (int number : servers.running()) {
            term = Math.max(term, Production.term(servers.call(number, Requests.get("/v1/agent/self"))));
        }
        return term;
    }

    /**
     * The victims are among the leader's agents, so they fail only when the grace period ends. Any false failure has
     * happened by then.
     */
    private void killLeader() throws IOException {
        await("a leader", () -> servers.leader() >= 0);
        int leader = servers.leader();
        InetAddress address = servers.rpc().get(leader).getAddress();
        Predicate<SimulatedAgent> isOrphan = agent -> address.equals(agent.server());
        long dials = fleet.dials();
        long handshakes = fleet.handshakes();
        kill(running.stream().filter(isOrphan).toList());
        int orphans = sum(agent -> isOrphan.test(agent) ? 1 : 0);
        double start = seconds();
        servers.kill(leader);
        add("leader killed, its agents", "agents", orphans);
        await("the leader's agents to move", () -> running.stream().noneMatch(isOrphan));
        add("leader killed, time until all have moved", "s", seconds() - start);
        add("leader killed, handshakes begun", "", (double) (fleet.dials() - dials));
        add("leader killed, handshakes completed", "", (double) (fleet.handshakes() - handshakes));
        await("the agents that died with the leader to fail", this::haveKilledAgentsFailed);
        add("leader killed, time to detect agents that died with it", "s", seconds() - start);
        // An agent learns of its own failure within a second, and the rows of one moment may need several writes.
        Pause.ofMillis(2000);
        await("the catalog", this::haveKilledAgentsFailed);
    }

    /** Splits the heap into the part that only an agent's own server holds, and the part that is on every server. */
    private void measureConnections() throws IOException {
        double connected = heapBytes();
        running.forEach(SimulatedAgent::kill);
        Pause.ofMillis(3000);
        add("heap per agent that its disconnect frees", "KB", (connected - heapBytes()) / running.size() / 1e3);
    }

    private void kill(List<SimulatedAgent> candidates) {
        candidates.stream().limit(VICTIMS).forEach(agent -> {
            agent.kill();
            killed.add(agent.node());
        });
        running =
                running.stream().filter(agent -> !killed.contains(agent.node())).toList();
    }

    private boolean haveKilledAgentsFailed() throws IOException {
        Set<String> critical = nodesThatAre("critical");
        critical.stream().filter(node -> !killed.contains(node)).forEach(falselyFailed::add);
        return critical.containsAll(killed);
    }

    private Set<String> nodesThatAre(String status) throws IOException {
        return NODE.matcher(servers.call(servers.leader(), Requests.get("/v1/health/state/" + status)))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    /** Returns the live heap of the running servers together. */
    private double heapBytes() throws IOException {
        double bytes = 0;
        for (int number : servers.running()) {
            bytes += LiveHeap.parse(servers.call(number, LiveHeap.request()));
        }
        return bytes;
    }

    private int sum(ToIntFunction<SimulatedAgent> value) {
        return running.stream().mapToInt(value).sum();
    }

    private double cpuMillisSince(long micros) throws IOException {
        return (servers.process().cpuMicros() - micros) / 1e3;
    }

    /** A failed request, as during an election, counts as false. */
    private void await(String what, PropagationRun.Condition condition) throws IOException {
        while (true) {
            String error = "";
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (IOException failure) {
                error = " (" + failure.getMessage() + ")";
            }
            pause(what + error, 250);
        }
    }

    private void pause(String what, int millis) throws IOException {
        if (seconds() > settings.limit().toSeconds()) {
            throw new IOException("reached -limit=" + settings.limit().toSeconds() + " while waiting for " + what);
        }
        if (servers.running().isEmpty()) {
            throw new IOException("the servers exited while waiting for " + what + ":\n" + servers.logTail(0));
        }
        Pause.ofMillis(millis);
    }

    private double seconds() {
        return (System.nanoTime() - started) / 1e9;
    }

    /** Also prints the result at once, because a run takes minutes. */
    private void add(String label, String unit, double value) {
        System.err.printf("%5.0f s  %s: %.1f %s%n", seconds(), label, value, unit);
        results.add(new Measurement(NAME + ": " + label, unit, value));
    }
}
