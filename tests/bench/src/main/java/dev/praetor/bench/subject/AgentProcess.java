package dev.praetor.bench.subject;

import dev.praetor.bench.load.HttpsFiles;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A single server on free loopback ports. Closing it stops the process and deletes its files. Not thread-safe. */
public final class AgentProcess implements Closeable {

    private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int LOG_TAIL_CHARS = 2000;

    /** The default token is the management token, so only the measured requests need to carry one. */
    static final String ACL_CONFIG = """
        {"enabled": true, "default_policy": "deny", "enable_token_replication": true,
         "tokens": {"initial_management": "%1$s", "default": "%1$s", "replication": "%1$s"}}\
        """.formatted("b5a1f0de-0000-4000-8000-000000000000");

    private final String executable;
    private final Mode mode;
    private final Path directory = Files.createTempDirectory("praetor-bench");
    private final List<Integer> ports = freePorts(Port.values().length);
    private final Process process;
    private final StartTimes times;

    public enum Mode {
        /** In memory. */
        DEV,
        /** In memory, with an HTTPS port. */
        DEV_HTTPS,
        /** Durable, with ACLs. */
        ACLS,
        /** Durable, with the service mesh and a gRPC TLS port, whose certificate the mesh CA issues. */
        PEERING
    }

    private enum Port {
        HTTP,
        SERVER,
        SERF_LAN,
        SERF_WAN,
        DNS,
        HTTPS,
        GRPC,
        GRPC_TLS
    }

    /** The nanoseconds from process start until the HTTP port accepts connections, and until there is a leader. */
    public record StartTimes(long portNanos, long leaderNanos) {}

    /**
     * Starts the executable and returns once it has a leader.
     *
     * @throws IOException if the agent exits or has no leader within a minute; the message includes the end of its log
     */
    public static AgentProcess start(String executable, Mode mode) throws IOException, InterruptedException {
        return new AgentProcess(executable, mode, 0);
    }

    /** Starts a server of the secondary datacenter {@code dc2}, which joins this one over the WAN. */
    public AgentProcess startSecondary() throws IOException, InterruptedException {
        return new AgentProcess(executable, mode, port(Port.SERF_WAN));
    }

    /** @param primaryWanPort the WAN gossip port of the primary datacenter's server, or 0 to start the primary itself */
    private AgentProcess(String executable, Mode mode, int primaryWanPort) throws IOException, InterruptedException {
        this.executable = executable;
        this.mode = mode;
        Path file = Files.writeString(directory.resolve("agent.json"), configuration(primaryWanPort));
        List<String> command = new ArrayList<>(List.of(executable, "agent", "-config-file", file.toString()));
        boolean durable = mode == Mode.ACLS || mode == Mode.PEERING;
        String data = directory.resolve("data").toString();
        command.addAll(durable ? List.of("-server", "-bootstrap", "-data-dir", data) : List.of("-dev"));
        long started = System.nanoTime();
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            times = awaitLeader(process, address(), started, mode == Mode.ACLS && primaryWanPort == 0);
        } catch (IOException failure) {
            String log = logTail(directory.resolve("log"));
            close();
            throw new IOException(failure.getMessage() + "\n" + log, failure);
        }
    }

    private String configuration(int primaryWanPort) throws IOException, InterruptedException {
        String datacenter = primaryWanPort == 0 ? "\"datacenter\": \"dc1\"" : """
            "datacenter": "dc2", "primary_datacenter": "dc1", "retry_join_wan": ["127.0.0.1:%d"]\
            """.formatted(primaryWanPort);
        return """
            {"node_name": "bench", "bind_addr": "127.0.0.1", "client_addr": "127.0.0.1", "log_level": "warn",
             "disable_update_check": true, "enable_debug": true, "performance": {"raft_multiplier": 1},
             "ports": {"http": %d, "server": %d, "serf_lan": %d, "serf_wan": %d,
                       "dns": %d, "https": %d, "grpc": %d, "grpc_tls": %d},
             "connect": %s, "acl": %s, %s, %s}
            """.formatted(
                        port(Port.HTTP),
                        port(Port.SERVER),
                        port(Port.SERF_LAN),
                        port(Port.SERF_WAN),
                        port(Port.DNS),
                        mode == Mode.DEV_HTTPS ? port(Port.HTTPS) : -1,
                        mode == Mode.PEERING ? port(Port.GRPC) : -1,
                        mode == Mode.PEERING ? port(Port.GRPC_TLS) : -1,
                        mode == Mode.PEERING ? "{\"enabled\": true}" : "{}",
                        mode == Mode.ACLS ? ACL_CONFIG : "{}",
                        mode == Mode.DEV_HTTPS
                                ? HttpsFiles.create(executable, directory).configuration()
                                : "\"tls\": {}",
                        datacenter);
    }

    @SuppressWarnings("EnumOrdinal") // The list has one port for each constant.
    private int port(Port port) {
        return ports.get(port.ordinal());
    }

    public StartTimes times() {
        return times;
    }

    /** Waits until an agent reports a leader. Fails if the process exits or a minute passes. */
    private static StartTimes awaitLeader(Process process, InetSocketAddress address, long started, boolean aclsEnabled)
            throws IOException, InterruptedException {
        long portNanos = 0;
        while (System.nanoTime() - started < START_TIMEOUT_NANOS) {
            if (!process.isAlive()) {
                throw new IOException("the agent exited with status " + process.exitValue());
            }
            try (SimpleClient client = new SimpleClient(address)) {
                if (portNanos == 0) {
                    portNanos = System.nanoTime() - started;
                }
                if (client.call(Requests.get("/v1/status/leader")).body().contains(":")
                        && (!aclsEnabled || hasToken(client))) {
                    return new StartTimes(portNanos, System.nanoTime() - started);
                }
            } catch (IOException notYet) {
                // The port is not open yet, or the starting agent closed the connection. Retry.
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
        throw new IOException("no leader within a minute");
    }

    /** The primary datacenter's leader creates the initial management token after its election. */
    private static boolean hasToken(SimpleClient client) throws IOException {
        return client.call(Requests.get("/v1/acl/token/self")).status() == 200;
    }

    /** Returns loopback ports that were free a moment ago. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int opened = 0; opened < count; opened++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Returns the address of the HTTP API. */
    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port(Port.HTTP));
    }

    /** Returns the environment variables with which a command reaches this agent, over HTTPS if it has that port. */
    public Map<String, String> commandEnvironment() {
        return mode == Mode.DEV_HTTPS
                ? Map.of(
                        "CONSUL_HTTP_ADDR",
                        "https://127.0.0.1:" + port(Port.HTTPS),
                        "CONSUL_CACERT",
                        new HttpsFiles(directory).caFile().toString())
                : Map.of("CONSUL_HTTP_ADDR", "127.0.0.1:" + port(Port.HTTP));
    }

    public ProcessMetrics process() {
        return new ProcessMetrics(List.of(process.pid()));
    }

    @Override
    public void close() throws IOException {
        kill(process);
        deleteRecursively(directory);
    }

    public static boolean isPraetor(String executable) throws IOException {
        try (BufferedReader output =
                new ProcessBuilder(executable, "version").start().inputReader()) {
            return output.readAllAsString().contains("Praetor");
        }
    }

    /** Returns the end of an agent's log. */
    public static String logTail(Path file) throws IOException {
        String log = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return log.substring(Math.max(0, log.length() - LOG_TAIL_CHARS));
    }

    /** Kills a process and waits for it to exit. */
    public static void kill(Process process) {
        process.destroyForcibly();
        try {
            process.waitFor();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Deletes a directory recursively. */
    public static void deleteRecursively(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
