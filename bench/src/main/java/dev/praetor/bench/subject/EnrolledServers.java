package dev.praetor.bench.subject;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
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
 * Three Praetor servers from {@code init} and {@code join}, so with ACLs, mutual TLS and the default timings. Each has its own
 * loopback addresses and the default ports. Closing it stops the processes and deletes their files. Not thread-safe.
 */
public final class EnrolledServers implements Closeable {

    public static final int COUNT = 3;

    private static final int HTTP = 8500;
    private static final int RPC = 8300;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final int LOG_TAIL_CHARS = 1500;
    private static final Pattern JOIN_TOKEN = Pattern.compile("ptj1_[\\w-]+");
    private static final Pattern VOTER = Pattern.compile("\"Voter\": ?true");

    private final String executable;
    private final Path directory = Files.createTempDirectory("praetor-bench");
    /** The servers' own addresses, and then those of their HTTP APIs, which must differ. */
    private final List<String> addresses = Servers.freeAddresses(2 * COUNT, RPC);

    private final List<Process> processes = new ArrayList<>();
    private String token = "";

    public EnrolledServers(String executable) throws IOException {
        this.executable = executable;
    }

    /** Creates the cluster's credentials, and starts the first server without waiting for it. */
    public void init() throws IOException, InterruptedException {
        run(0, "init");
        token = Files.readString(configuration(0).resolve("management.token")).strip();
        launch(0);
    }

    /** Enrolls and starts the other servers without waiting for them. */
    public void join(String joinToken) throws IOException, InterruptedException {
        for (int number = 1; number < COUNT; number++) {
            run(number, "join", joinToken);
            launch(number);
        }
    }

    private void run(int number, String name, String... arguments) throws IOException, InterruptedException {
        Files.createDirectories(configuration(number));
        Files.writeString(configuration(number).resolve("bench.json"), """
            {"node_name": "server-%d", "bind_addr": "%s", "client_addr": "%s", "enable_debug": true,
             "disable_update_check": true}
            """.formatted(
                        number, addresses.get(number), addresses.get(COUNT + number)));
        Process process = start(number, name, arguments);
        if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0) {
            AgentProcess.kill(process);
            throw new IOException(name + " failed: " + logTail(number));
        }
    }

    private void launch(int number) throws IOException {
        processes.add(start(number, "agent"));
    }

    private Process start(int number, String name, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(executable, name, "-config-dir", configuration(number).toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(number).toFile())
                .start();
    }

    private Path configuration(int number) {
        return directory.resolve("s" + number);
    }

    private Path log(int number) {
        return directory.resolve("s" + number + ".log");
    }

    public String logTail(int number) throws IOException {
        String log = new String(Files.readAllBytes(log(number)), StandardCharsets.UTF_8);
        return log.substring(Math.max(0, log.length() - LOG_TAIL_CHARS));
    }

    /** Sends a request with the management token, and returns the body of its successful response. */
    public String call(int number, byte[] request) throws IOException {
        try (SimpleClient client = new SimpleClient(http(number), REQUEST_TIMEOUT)) {
            return client.mustCall(Requests.withToken(request, token)).body();
        }
    }

    public String createJoinToken(boolean forServers, int uses) throws IOException {
        String options = "{\"Server\": %s, \"Uses\": %d}".formatted(forServers, uses);
        return JOIN_TOKEN
                .matcher(call(0, Requests.post("/v1/praetor/join-token", options)))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow(() -> new IOException("the response has no join token"));
    }

    public long voters() throws IOException {
        return VOTER.matcher(call(0, Requests.get("/v1/operator/raft/configuration")))
                .results()
                .count();
    }

    /** Returns the numbers of the running servers. */
    public List<Integer> running() {
        return IntStream.range(0, processes.size())
                .filter(number -> processes.get(number).isAlive())
                .boxed()
                .toList();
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

    public InetSocketAddress http(int number) {
        return new InetSocketAddress(addresses.get(COUNT + number), HTTP);
    }

    /** Returns the RPC address of each server. */
    public List<InetSocketAddress> rpc() {
        return addresses.subList(0, COUNT).stream()
                .map(address -> new InetSocketAddress(address, RPC))
                .toList();
    }

    /** Returns the metrics of the running servers. */
    public ProcessMetrics process() {
        return new ProcessMetrics(
                running().stream().map(number -> processes.get(number).pid()).toList());
    }

    /** Kills a server with SIGKILL. */
    public void kill(int number) {
        AgentProcess.kill(processes.get(number));
    }

    @Override
    public void close() throws IOException {
        processes.forEach(AgentProcess::kill);
        AgentProcess.deleteRecursively(directory);
    }
}
