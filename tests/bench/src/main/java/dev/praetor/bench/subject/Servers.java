package dev.praetor.bench.subject;

import dev.praetor.bench.load.HttpsFiles;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of durable servers and optional client agents, each a process on its own loopback address. Closing it stops
 * the processes and deletes their files. Not thread-safe.
 */
public final class Servers implements Closeable {

    private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(300);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final int HTTP = 28500;
    private static final int SERVER = 28300;
    private static final int DNS = 28600;
    private static final String GOSSIP_KEY = Base64.getEncoder().encodeToString(new byte[32]);

    private final Path directory;
    private final List<String> addresses;
    private final List<Process> processes = new ArrayList<>();
    private final Settings settings;
    private final @Nullable Servers neighbors;
    private String standbyJavaOptions = "";
    private int leader;

    /**
     * The shape of a cluster.
     *
     * @param tls whether the agents use mutual TLS for RPC and Raft
     * @param secured whether ACLs and gossip encryption are enabled; requests without a token have full access
     * @param hcl additional configuration fragments
     */
    public record Settings(int servers, int clients, boolean tls, boolean secured, List<String> hcl) {}

    private Servers(Settings settings, @Nullable Servers neighbors) throws IOException {
        this.neighbors = neighbors;
        this.settings = settings;
        addresses = new ArrayList<>(freeAddresses(settings.servers() + settings.clients(), HTTP));
        directory = Files.createTempDirectory("praetor-bench");
    }

    /**
     * Starts the agents and returns once all of them accept writes.
     *
     * @throws IOException if an agent exits or there is no leader within five minutes; the message includes the end of
     *     a log
     */
    public static Servers start(String executable, Settings settings) throws IOException, InterruptedException {
        return start(executable, settings, null);
    }

    /**
     * Starts as many migration standbys as this cluster has servers, and returns once they relay writes to it.
     *
     * @param heapMegabytes their heap, unless {@code PRAETOR_JAVA_OPTIONS} is set
     */
    public Servers startStandbys(String praetor, int heapMegabytes) throws IOException, InterruptedException {
        standbyJavaOptions = "-Xmx" + heapMegabytes + "m";
        List<String> hcl = new ArrayList<>(settings.hcl());
        hcl.add("migration { from_consul = true }");
        hcl.add("retry_join = [\"%s:%d\"]".formatted(addresses.getFirst(), SERVER + 1));
        return start(praetor, new Settings(settings.servers(), 0, settings.tls(), settings.secured(), hcl), this);
    }

    private static Servers start(String executable, Settings settings, @Nullable Servers neighbors)
            throws IOException, InterruptedException {
        Servers servers = new Servers(settings, neighbors);
        try {
            if (settings.tls() && neighbors == null) {
                HttpsFiles.create(executable, servers.directory);
            }
            for (int number = 0; number < servers.addresses.size(); number++) {
                if (number == settings.servers()) {
                    // A client agent would cache the absence of the initial token.
                    servers.awaitWritable();
                }
                servers.processes.add(servers.launch(number, List.of(executable)));
            }
            if (neighbors != null) {
                // Standbys report their neighbors' leader.
                servers.awaitWritable();
                return servers;
            }
            // Poll slowly, because the requests use the CPU of the starting agents.
            servers.awaitAll("report a leader", 250, number -> servers.leaderAccordingTo(number) >= 0);
            servers.awaitWritable();
            servers.leader = servers.findLeader();
            return servers;
        } catch (IOException | InterruptedException failure) {
            servers.close();
            throw failure;
        }
    }

    /** Returns a block of loopback addresses whose first address has the port free. */
    public static List<String> freeAddresses(int count, int port) throws IOException {
        SplittableRandom random = new SplittableRandom();
        while (true) {
            String prefix = "127." + random.nextInt(64, 250) + "." + random.nextInt(1, 250) + ".";
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(prefix + "1", port));
                return IntStream.rangeClosed(1, count)
                        .mapToObj(number -> prefix + number)
                        .toList();
            } catch (BindException taken) {
                // The address is in use; try another block.
            }
        }
    }

    private Process launch(int number, List<String> program) throws IOException {
        boolean server = number < settings.servers();
        Path serverDirectory = Files.createDirectories(directory.resolve("s" + number));
        Path configuration = serverDirectory.resolve("agent.json");
        Files.writeString(configuration, """
            {"node_name": "%1$s", "bind_addr": "%2$s", "client_addr": "%2$s", "log_level": "warn",
             "disable_update_check": true, "data_dir": "%3$s", "performance": {"raft_multiplier": 1},
             "ports": {"http": %4$d, "server": %5$d, "serf_lan": %6$d, "serf_wan": %7$d, "dns": %8$d, "grpc": -1,
                       "grpc_tls": -1}, %9$s, "acl": %10$s}
            """.formatted(
                        (neighbors == null ? "bench-" : "standby-") + number,
                        addresses.get(number),
                        serverDirectory.resolve("data"),
                        HTTP,
                        SERVER,
                        SERVER + 1,
                        SERVER + 2,
                        DNS,
                        settings.tls()
                                ? new HttpsFiles(neighbors == null ? directory : neighbors.directory)
                                        .rpcConfiguration(server ? "server" : "client")
                                : "\"tls\": {}",
                        settings.secured() ? AgentProcess.ACL_CONFIG : "{}"));
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("agent", "-config-file", configuration.toString()));
        settings.hcl().forEach(fragment -> command.add("-hcl=" + fragment));
        if (settings.secured()) {
            command.add("-encrypt=" + GOSSIP_KEY);
        }
        if (server) {
            command.add("-server");
            command.add(settings.servers() == 1 ? "-bootstrap" : "-bootstrap-expect=" + settings.servers());
        }
        if (addresses.size() > 1) {
            addresses
                    .subList(0, settings.servers())
                    .forEach(address -> command.add("-retry-join=" + address + ":" + (SERVER + 1)));
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        if (neighbors != null) {
            builder.environment().putIfAbsent("PRAETOR_JAVA_OPTIONS", neighbors.standbyJavaOptions);
        }
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        serverDirectory.resolve("log").toFile()))
                .start();
    }

    /** Waits until every agent accepts a write. */
    private void awaitWritable() throws IOException, InterruptedException {
        awaitAll("accept a write", 20, this::acceptsWrites);
    }

    private void awaitAll(String action, int pollMillis, IntPredicate ready) throws IOException, InterruptedException {
        for (int number = 0; number < processes.size(); number++) {
            await(number, action, pollMillis, ready);
        }
    }

    private void await(int number, String action, int pollMillis, IntPredicate ready)
            throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (!ready.test(number)) {
            if (!processes.get(number).isAlive()) {
                throw new IOException(
                        "an agent exited with status " + processes.get(number).exitValue() + "\n" + logTail(number));
            }
            if (System.nanoTime() - started > START_TIMEOUT_NANOS) {
                throw new IOException("an agent did not " + action + " within five minutes\n" + logTail(number));
            }
            TimeUnit.MILLISECONDS.sleep(pollMillis);
        }
    }

    private boolean acceptsWrites(int number) {
        try (SimpleClient client = new SimpleClient(http(number), REQUEST_TIMEOUT)) {
            return client.call(Requests.put("/v1/kv/bench/probe", "x")).status() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private String logTail(int number) throws IOException {
        return AgentProcess.logTail(directory.resolve("s" + number).resolve("log"));
    }

    private int findLeader() throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (System.nanoTime() - started < START_TIMEOUT_NANOS) {
            for (int number = 0; number < addresses.size(); number++) {
                int reported = leaderAccordingTo(number);
                if (reported >= 0) {
                    return reported;
                }
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
        throw new IOException("no server reports a leader");
    }

    /** Returns the live server that the given server reports as leader, or -1 if there is none. */
    private int leaderAccordingTo(int number) {
        try (SimpleClient client = new SimpleClient(http(number), REQUEST_TIMEOUT)) {
            String reported = client.mustCall(Requests.get("/v1/status/leader")).body();
            for (int candidate = 0; candidate < addresses.size(); candidate++) {
                if (reported.contains("\"" + addresses.get(candidate) + ":")
                        && processes.get(candidate).isAlive()) {
                    return candidate;
                }
            }
        } catch (IOException unreachable) {
            // Another server may know.
        }
        return -1;
    }

    private InetSocketAddress http(int number) {
        return new InetSocketAddress(addresses.get(number), HTTP);
    }

    /** Returns the HTTP address of the leader. */
    public InetSocketAddress address() {
        return http(leader);
    }

    public InetSocketAddress dnsAddress() {
        return new InetSocketAddress(addresses.get(leader), DNS);
    }

    /** Returns the processes of the agents with the given HTTP addresses. */
    public ProcessMetrics process(List<InetSocketAddress> agents) {
        return new ProcessMetrics(
                agents.stream().map(agent -> processes.get(number(agent)).pid()).toList());
    }

    /** Returns the HTTP addresses of the servers. */
    public List<InetSocketAddress> servers() {
        return IntStream.range(0, settings.servers()).mapToObj(this::http).toList();
    }

    /** Returns the HTTP addresses of the client agents. */
    public List<InetSocketAddress> clients() {
        return IntStream.range(settings.servers(), addresses.size())
                .mapToObj(this::http)
                .toList();
    }

    private int number(InetSocketAddress agent) {
        return addresses.indexOf(agent.getHostString());
    }

    /**
     * Starts another client agent, and returns its HTTP address once it accepts writes.
     *
     * @param program its executable, after any command that wraps it
     */
    public InetSocketAddress addClient(List<String> program) throws IOException, InterruptedException {
        int number = addresses.size();
        addresses.add(addresses.getFirst().replaceFirst("\\d+$", Integer.toString(number + 1)));
        processes.add(launch(number, program));
        await(number, "accept a write", 20, this::acceptsWrites);
        return http(number);
    }

    /** Begins a planned restart, and waits for the agent to exit. Kills an agent that has no planned restarts. */
    public void stopForRestart(InetSocketAddress agent) throws IOException, InterruptedException {
        try (SimpleClient client = new SimpleClient(agent, REQUEST_TIMEOUT)) {
            if (client.call(Requests.put("/v1/praetor/restart", "")).status() == 404) {
                kill(agent);
            }
        }
        if (!processes.get(number(agent)).waitFor(1, TimeUnit.MINUTES)) {
            throw new IOException("an agent did not exit for a restart\n" + logTail(number(agent)));
        }
    }

    /** Starts a stopped agent, and returns once it accepts writes. */
    public void startAgain(InetSocketAddress agent, List<String> program) throws IOException, InterruptedException {
        processes.set(number(agent), launch(number(agent), program));
        await(number(agent), "accept a write", 20, this::acceptsWrites);
    }

    public void kill(InetSocketAddress agent) {
        AgentProcess.kill(processes.get(number(agent)));
    }

    @Override
    public void close() throws IOException {
        for (Process process : processes) {
            AgentProcess.kill(process);
        }
        AgentProcess.deleteRecursively(directory);
    }
}
