package dev.praetor.bench.subject;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Three servers and optional client agents, with the default timings and ports. The servers have the numbers 0 to 2, and
 * the client agents follow. Each has its own loopback addresses. Closing the cluster stops the processes and deletes their
 * files. Only {@link #call} and the addresses are thread-safe.
 */
public final class DefaultCluster implements Closeable {

    public static final int SERVERS = 3;

    private static final int HTTP = 8500;
    private static final int DNS = 8600;
    private static final int RPC = 8300;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern JOIN_TOKEN = Pattern.compile("ptj1_[\\w-]+");
    private static final Pattern TOLERATES_FAILURE = Pattern.compile("\"FailureTolerance\": ?1");
    private static final Pattern NODE_ID = Pattern.compile("\"NodeID\": ?\"([\\w-]+)\"");

    private final String executable;
    private final List<String> hcl;
    private final int size;
    private final Path directory = Files.createTempDirectory("praetor-bench");
    /** The agents' own addresses, and then those of their HTTP APIs, which must differ. */
    private final List<String> addresses;

    private final List<Process> processes = new ArrayList<>();
    private volatile String token = "";

    private interface Check {
        boolean holds() throws IOException;
    }

    /** Starts no process. Every agent will get the additional configuration in {@code hcl}. */
    public DefaultCluster(String executable, int clients, List<String> hcl) throws IOException {
        this.executable = executable;
        this.hcl = hcl;
        size = SERVERS + clients;
        addresses = Servers.freeAddresses(2 * size, RPC);
    }

    /**
     * Starts the agents with Praetor's {@code init} and {@code join}, so with ACLs and mutual TLS. Every second client agent
     * runs without gossip.
     */
    public void enroll() throws IOException, InterruptedException {
        run(0, size > SERVERS ? List.of("init", "-dns") : List.of("init"));
        token = Files.readString(configuration(0).resolve("management.token")).strip();
        processes.add(launch(0));
        await("the first server", () -> !createJoinToken(false, 1).isEmpty());
        for (int number = 1; number < size; number++) {
            String joinToken = createJoinToken(number < SERVERS, 1);
            boolean gossips = number < SERVERS || (number - SERVERS) % 2 == 0;
            run(number, gossips ? List.of("join", joinToken) : List.of("join", "-no-gossip", joinToken));
            processes.add(launch(number));
            await("a leader", () -> leader() >= 0);
        }
        awaitHealthy();
    }

    /** Starts the agents without ACLs or TLS, which works with Consul too. */
    public void startPlain() throws IOException, InterruptedException {
        for (int number = 0; number < size; number++) {
            configure(number);
            Files.writeString(configuration(number).resolve("plain.json"), """
                {"data_dir": "%s", "retry_join": ["%s"], "retry_interval": "1s", %s}
                """.formatted(
                            directory.resolve("data" + number),
                            String.join("\", \"", addresses.subList(0, SERVERS)),
                            number < SERVERS ? "\"server\": true, \"bootstrap_expect\": 3" : "\"server\": false"));
            processes.add(launch(number));
        }
        awaitHealthy();
    }

    private void configure(int number) throws IOException {
        Files.createDirectories(configuration(number));
        // All of the load comes from one address.
        Files.writeString(configuration(number).resolve("bench.json"), """
            {"node_name": "%s-%d", "bind_addr": "%s", "client_addr": "%s", "enable_debug": true,
             "disable_update_check": true, "limits": {"http_max_conns_per_client": 2000}}
            """.formatted(
                number < SERVERS ? "server" : "client", number, addresses.get(number), addresses.get(size + number)));
        Files.write(configuration(number).resolve("more.hcl"), hcl);
    }

    private void run(int number, List<String> command) throws IOException, InterruptedException {
        configure(number);
        Process process = start(number, command);
        if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0) {
            AgentProcess.kill(process);
            throw new IOException(command.getFirst() + " failed: " + logTail(number));
        }
    }

    private Process launch(int number) throws IOException {
        return start(number, List.of("agent"));
    }

    private Process start(int number, List<String> command) throws IOException {
        List<String> line = new ArrayList<>(command);
        line.addAll(1, List.of("-config-dir", configuration(number).toString()));
        line.addFirst(executable);
        return new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(number).toFile()))
                .start();
    }

    /** Waits until every agent reports that the cluster can lose a server. */
    public void awaitHealthy() throws IOException, InterruptedException {
        byte[] health = Requests.get("/v1/operator/autopilot/health");
        for (int number : IntStream.range(0, size).toArray()) {
            await(
                    "three healthy voters",
                    () -> TOLERATES_FAILURE.matcher(call(number, health)).find());
        }
    }

    private void await(String what, Check check) throws IOException, InterruptedException {
        long end = System.nanoTime() + READY_TIMEOUT.toNanos();
        String error = "";
        while (System.nanoTime() - end < 0) {
            try {
                if (check.holds()) {
                    return;
                }
            } catch (IOException failure) {
                error = " (" + failure.getMessage() + ")";
            }
            for (int number = 0; number < processes.size(); number++) {
                if (!processes.get(number).isAlive()) {
                    throw new IOException("an agent exited:\n" + logTail(number));
                }
            }
            TimeUnit.MILLISECONDS.sleep(250);
        }
        throw new IOException("timed out waiting for " + what + error);
    }

    /** Returns an agent's configuration directory. After {@link #enroll}, it also contains the data directory. */
    public Path configuration(int number) {
        return directory.resolve("s" + number);
    }

    private Path log(int number) {
        return directory.resolve("s" + number + ".log");
    }

    public String logTail(int number) throws IOException {
        return AgentProcess.logTail(log(number));
    }

    public boolean hasAcls() {
        return !token.isEmpty();
    }

    /** Sends a request with the management token, and returns the body of its successful response. */
    public String call(int number, byte[] request) throws IOException {
        try (SimpleClient client = new SimpleClient(http(number), REQUEST_TIMEOUT)) {
            return client.mustCall(Requests.withToken(request, token)).body();
        }
    }

    public String createJoinToken(boolean forServers, int uses) throws IOException {
        String options = "{\"Server\": %s, \"Uses\": %d}".formatted(forServers, uses);
        return find(JOIN_TOKEN, call(0, Requests.post("/v1/praetor/join-token", options)))
                .group();
    }

    private static MatchResult find(Pattern pattern, String response) throws IOException {
        return pattern.matcher(response)
                .results()
                .findFirst()
                .orElseThrow(() -> new IOException("the response does not match " + pattern));
    }

    /** Returns the numbers of the running servers. */
    public List<Integer> running() {
        return IntStream.range(0, Math.min(SERVERS, processes.size()))
                .filter(number -> processes.get(number).isAlive())
                .boxed()
                .toList();
    }

    /** Returns the numbers of the client agents. */
    public List<Integer> clients() {
        return IntStream.range(SERVERS, size).boxed().toList();
    }

    /** Returns the leader according to the first running server, and fails if that names none that runs. */
    public int leader() throws IOException {
        List<Integer> running = running();
        String reported = running.isEmpty() ? "" : call(running.getFirst(), Requests.get("/v1/status/leader"));
        return running.stream()
                .filter(number -> reported.contains("\"" + addresses.get(number) + ":"))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no leader"));
    }

    /** Moves the leadership away from a server if it is the leader, and waits until the cluster is healthy again. */
    public void makeFollower(int number) throws IOException, InterruptedException {
        if (leader() == number) {
            String id = find(NODE_ID, call((number + 1) % SERVERS, Requests.get("/v1/agent/self")))
                    .group(1);
            call(number, Requests.post("/v1/operator/raft/transfer-leader?id=" + id, ""));
            await("another leader", () -> leader() != number);
            awaitHealthy();
        }
    }

    public InetSocketAddress http(int number) {
        return new InetSocketAddress(addresses.get(size + number), HTTP);
    }

    public InetSocketAddress dns(int number) {
        return new InetSocketAddress(addresses.get(size + number), DNS);
    }

    /** Returns the RPC address of each server. */
    public List<InetSocketAddress> rpc() {
        return addresses.subList(0, SERVERS).stream()
                .map(address -> new InetSocketAddress(address, RPC))
                .toList();
    }

    /** Returns the metrics of the running servers. */
    public ProcessMetrics process() {
        return new ProcessMetrics(running().stream().map(this::pid).toList());
    }

    public long pid(int number) {
        return processes.get(number).pid();
    }

    /** Kills an agent with SIGKILL. */
    public void kill(int number) {
        AgentProcess.kill(processes.get(number));
    }

    /** Kills an agent if it is still running, starts it again, and waits until the cluster is healthy. */
    public void restart(int number) throws IOException, InterruptedException {
        kill(number);
        processes.set(number, launch(number));
        awaitHealthy();
    }

    @Override
    public void close() throws IOException {
        processes.forEach(AgentProcess::kill);
        AgentProcess.deleteRecursively(directory);
    }
}
