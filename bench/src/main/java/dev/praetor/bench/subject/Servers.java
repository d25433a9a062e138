package dev.praetor.bench.subject;

import dev.praetor.bench.load.HttpsFiles;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A cluster of durable servers, each a process on its own loopback address. Closing it stops the processes and deletes
 * their files. Not thread-safe.
 */
public final class Servers implements Target {

    private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final int HTTP = 28500;
    private static final int SERVER = 28300;
    private static final int DNS = 28600;
    private static final int LOG_TAIL_CHARS = 2000;

    private final String executable;
    private final Path directory;
    private final List<String> addresses;
    private final List<Process> processes = new ArrayList<>();
    private String tlsConfiguration = "\"tls\": {}";
    private boolean history;
    private int leader;

    private Servers(String executable, Path directory, List<String> addresses) {
        this.executable = executable;
        this.directory = directory;
        this.addresses = addresses;
    }

    /**
     * Starts the servers and returns once all of them accept writes.
     *
     * @param tls whether the servers use mutual TLS for RPC and Raft
     * @param history false to disable the history journal, which only Praetor accepts
     * @throws IOException if a server exits or there is no leader within two minutes; the message includes the end of a
     *     log
     */
    public static Servers start(String executable, int count, boolean tls, boolean history)
            throws IOException, InterruptedException {
        Servers servers = new Servers(executable, Files.createTempDirectory("praetor-bench"), freeAddresses(count));
        try {
            servers.history = history;
            if (tls) {
                servers.tlsConfiguration =
                        HttpsFiles.create(executable, servers.directory).rpcConfiguration();
            }
            for (int number = 0; number < count; number++) {
                servers.processes.add(servers.launch(number));
            }
            servers.awaitWritable();
            servers.leader = servers.findLeader();
            return servers;
        } catch (IOException | InterruptedException failure) {
            servers.close();
            throw failure;
        }
    }

    /** Returns a block of loopback addresses whose first address is free. */
    private static List<String> freeAddresses(int count) throws IOException {
        SplittableRandom random = new SplittableRandom();
        while (true) {
            String prefix = "127." + random.nextInt(64, 250) + "." + random.nextInt(1, 250) + ".";
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(prefix + "1", HTTP));
                return IntStream.rangeClosed(1, count)
                        .mapToObj(number -> prefix + number)
                        .toList();
            } catch (BindException taken) {
                // The address is in use; try another block.
            }
        }
    }

    private Process launch(int number) throws IOException {
        Path serverDirectory = Files.createDirectories(directory.resolve("s" + number));
        Path configuration = serverDirectory.resolve("agent.json");
        Files.writeString(configuration, """
            {"node_name": "bench-%1$d", "bind_addr": "%2$s", "client_addr": "%2$s", "log_level": "warn",
             "disable_update_check": true, "data_dir": "%3$s", "performance": {"raft_multiplier": 1},
             "ports": {"http": %4$d, "server": %5$d, "serf_lan": %6$d, "serf_wan": %7$d, "dns": %8$d, "grpc": -1,
                       "grpc_tls": -1}, %9$s}
            """.formatted(
                        number,
                        addresses.get(number),
                        serverDirectory.resolve("data"),
                        HTTP,
                        SERVER,
                        SERVER + 1,
                        SERVER + 2,
                        DNS,
                        tlsConfiguration));
        List<String> command =
                new ArrayList<>(List.of(executable, "agent", "-server", "-config-file", configuration.toString()));
        if (!history) {
            command.add("-hcl=history { enabled = false }");
        }
        if (addresses.size() == 1) {
            command.add("-bootstrap");
        } else {
            command.add("-bootstrap-expect=" + addresses.size());
            addresses.forEach(address -> command.add("-retry-join=" + address + ":" + (SERVER + 1)));
        }
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        serverDirectory.resolve("log").toFile()))
                .start();
    }

    /** Waits until every server accepts a write. */
    public void awaitWritable() throws IOException, InterruptedException {
        long started = System.nanoTime();
        for (int number = 0; number < addresses.size(); number++) {
            while (!acceptsWrites(number)) {
                if (!processes.get(number).isAlive()) {
                    throw new IOException("a server exited with status "
                            + processes.get(number).exitValue() + "\n" + logTail(number));
                }
                if (System.nanoTime() - started > START_TIMEOUT_NANOS) {
                    throw new IOException("a server did not accept a write within two minutes\n" + logTail(number));
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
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
        String log = Files.readString(directory.resolve("s" + number).resolve("log"));
        return log.substring(Math.max(0, log.length() - LOG_TAIL_CHARS));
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

    @Override
    public InetSocketAddress address() {
        return http(leader);
    }

    @Override
    public List<InetSocketAddress> followers() {
        return IntStream.range(0, addresses.size())
                .filter(number -> number != leader)
                .mapToObj(this::http)
                .toList();
    }

    @Override
    public InetSocketAddress dnsAddress() {
        return new InetSocketAddress(addresses.get(leader), DNS);
    }

    @Override
    public Optional<ProcessMetrics> process() {
        return Optional.of(
                new ProcessMetrics(processes.stream().map(Process::pid).toList()));
    }

    /**
     * Kills the current leader with SIGKILL.
     *
     * @return the time of the kill, from {@link System#nanoTime}
     */
    public long killLeader() throws IOException, InterruptedException {
        leader = findLeader();
        long killed = System.nanoTime();
        processes.get(leader).destroyForcibly().waitFor();
        return killed;
    }

    /** Restarts the killed leader and returns once all servers accept writes. */
    public void restartKilled() throws IOException, InterruptedException {
        processes.set(leader, launch(leader));
        awaitWritable();
        leader = findLeader();
    }

    @Override
    public void close() throws IOException {
        for (Process process : processes) {
            AgentProcess.kill(process);
        }
        AgentProcess.deleteRecursively(directory);
    }
}
