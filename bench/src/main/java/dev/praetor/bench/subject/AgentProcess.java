package dev.praetor.bench.subject;

import dev.praetor.bench.load.Https;
import dev.praetor.bench.load.HttpsFiles;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent process on free loopback ports, either in memory ({@code -dev}) or durable. Closing it stops the process and
 * deletes its files, along with those of any second agent. Not thread-safe.
 */
public final class AgentProcess implements Target {

    private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int LOG_TAIL_CHARS = 2000;

    /** The default token is the management token, so only the measured requests need to carry one. */
    static final String ACL_CONFIG = """
        {"enabled": true, "default_policy": "deny", "enable_token_replication": true,
         "tokens": {"initial_management": "%1$s", "default": "%1$s", "replication": "%1$s"}}\
        """.formatted("b5a1f0de-0000-4000-8000-000000000000");

    /** Without a limit on signing, and without keepalive pings, which a busy load generator responds to too late. */
    private static final String MESH_CONFIG = """
        "connect": {"enabled": true, "ca_config": {"csr_max_per_second": 0}},
        "performance": {"raft_multiplier": 1, "grpc_keepalive_interval": "1h", "grpc_keepalive_timeout": "1h"}\
        """;

    private final Settings settings;
    private final Process process;
    private final Path directory;
    private final InetSocketAddress address;
    private final InetSocketAddress dnsAddress;
    private final InetSocketAddress serverAddress;
    private final int wanPort;
    private final int grpcPort;
    private final StartTimes times;
    private final @Nullable Https https;
    private @Nullable AgentProcess secondary;

    /** The settings that an agent shares with its secondary datacenter or peer. See {@link #start}. */
    private record Settings(
            String executable,
            boolean durable,
            boolean aclsEnabled,
            boolean mesh,
            boolean audit,
            boolean history,
            boolean peering) {

        Settings(String executable, boolean durable, boolean aclsEnabled, boolean mesh, boolean audit) {
            this(executable, durable, aclsEnabled, mesh, audit, true, false);
        }
    }

    /** The nanoseconds from process start until the HTTP port accepts connections, and until there is a leader. */
    public record StartTimes(long portNanos, long leaderNanos) {}

    private AgentProcess(
            Settings settings,
            Process process,
            Path directory,
            InetSocketAddress address,
            InetSocketAddress dnsAddress,
            InetSocketAddress serverAddress,
            int wanPort,
            int grpcPort,
            StartTimes times,
            @Nullable Https https) {
        this.settings = settings;
        this.process = process;
        this.directory = directory;
        this.address = address;
        this.dnsAddress = dnsAddress;
        this.serverAddress = serverAddress;
        this.wanPort = wanPort;
        this.grpcPort = grpcPort;
        this.times = times;
        this.https = https;
    }

    /** Starts an agent without HTTPS or ACLs. */
    public static AgentProcess start(String executable, boolean durable) throws IOException, InterruptedException {
        return start(executable, durable, Https.Access.NONE, false);
    }

    /**
     * Starts the executable and returns once it has a leader.
     *
     * @param durable whether to run a single bootstrapped server with a data directory instead of in memory
     * @param access the HTTPS setup
     * @param aclsEnabled whether ACLs are enabled
     * @throws IOException if the agent exits or has no leader within a minute; the message includes the end of its log
     */
    public static AgentProcess start(String executable, boolean durable, Https.Access access, boolean aclsEnabled)
            throws IOException, InterruptedException {
        return start(new Settings(executable, durable, aclsEnabled, false, false), access, 0);
    }

    /** Starts an agent with ACLs and an audit log. */
    public static AgentProcess startWithAudit(String executable, boolean durable)
            throws IOException, InterruptedException {
        return start(new Settings(executable, durable, true, false, true), Https.Access.NONE, 0);
    }

    /** Starts an agent that keeps no history. One that rejects the setting, such as Consul, has none to turn off. */
    public static AgentProcess startWithoutHistory(String executable, boolean durable)
            throws IOException, InterruptedException {
        try {
            return start(new Settings(executable, durable, false, false, false, false, false), Https.Access.NONE, 0);
        } catch (IOException failure) {
            if (!String.valueOf(failure.getMessage()).contains("invalid config key history")) {
                throw failure;
            }
            return start(executable, durable);
        }
    }

    /** Starts an agent with the service mesh and a gRPC port, without HTTPS or ACLs. */
    public static AgentProcess startWithMesh(String executable, boolean durable)
            throws IOException, InterruptedException {
        return start(new Settings(executable, durable, false, true, false), Https.Access.NONE, 0);
    }

    /** Starts an agent with the service mesh and a gRPC TLS port, whose certificate the mesh CA issues. */
    public static AgentProcess startWithPeering(String executable, boolean durable)
            throws IOException, InterruptedException {
        return start(new Settings(executable, durable, false, true, false, true, true), Https.Access.NONE, 0);
    }

    /**
     * @param primaryWanPort the WAN gossip port of the primary datacenter's server, or 0 to start the primary itself
     */
    private static AgentProcess start(Settings settings, Https.Access access, int primaryWanPort)
            throws IOException, InterruptedException {
        String executable = settings.executable();
        Path directory = Files.createTempDirectory("praetor-bench");
        List<Integer> ports = freePorts(8);
        InetAddress local = InetAddress.getLoopbackAddress();
        Https https = access == Https.Access.NONE
                ? null
                : new Https(new InetSocketAddress(local, ports.get(5)), HttpsFiles.create(executable, directory));
        String tlsConfig = https == null
                ? "\"tls\": {}"
                : https.files().configuration(access == Https.Access.CLIENTS_WITH_CERTIFICATES);
        String datacenter = primaryWanPort == 0 ? "\"datacenter\": \"dc1\"" : """
            "datacenter": "dc2", "primary_datacenter": "dc1", "retry_join_wan": ["127.0.0.1:%d"]\
            """.formatted(primaryWanPort);
        Path configuration = directory.resolve("agent.json");
        Files.writeString(configuration, """
            {"node_name": "bench", "bind_addr": "127.0.0.1", "client_addr": "127.0.0.1", "log_level": "warn",
             "disable_update_check": true, "enable_debug": true, %s,
             "ports": {"http": %d, "server": %d, "serf_lan": %d, "serf_wan": %d,
                       "dns": %d, "https": %d, "grpc": %d, "grpc_tls": %d},
             "acl": %s, %s, %s}
            """.formatted(
                        settings.mesh() ? MESH_CONFIG : "\"performance\": {\"raft_multiplier\": 1}",
                        ports.get(0),
                        ports.get(1),
                        ports.get(2),
                        ports.get(3),
                        ports.get(4),
                        https == null ? -1 : ports.get(5),
                        settings.mesh() ? ports.get(6) : -1,
                        settings.peering() ? ports.get(7) : -1,
                        settings.aclsEnabled() ? ACL_CONFIG : "{}",
                        tlsConfig,
                        datacenter));
        List<String> command = new ArrayList<>(List.of(executable, "agent", "-config-file", configuration.toString()));
        if (!settings.history()) {
            command.addAll(List.of("-hcl", "history { enabled = false }"));
        }
        if (settings.audit()) {
            command.addAll(List.of("-hcl", """
                audit { enabled = true, sink "file" { path = "%s", rotate_bytes = 67108864, rotate_max_files = 2 } }
                """.formatted(directory.resolve("audit.json"))));
        }
        String data = directory.resolve("data").toString();
        command.addAll(settings.durable() ? List.of("-server", "-bootstrap", "-data-dir", data) : List.of("-dev"));
        long started = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        InetSocketAddress address = new InetSocketAddress(local, ports.get(0));
        InetSocketAddress dnsAddress = new InetSocketAddress(local, ports.get(4));
        try {
            StartTimes times = awaitLeader(process, address, started, settings.aclsEnabled() && primaryWanPort == 0);
            return new AgentProcess(
                    settings,
                    process,
                    directory,
                    address,
                    dnsAddress,
                    new InetSocketAddress(local, ports.get(1)),
                    ports.get(3),
                    ports.get(6),
                    times,
                    https);
        } catch (IOException failure) {
            process.destroyForcibly().waitFor();
            String log = Files.readString(directory.resolve("log"));
            deleteRecursively(directory);
            throw new IOException(
                    failure.getMessage() + "\n" + log.substring(Math.max(0, log.length() - LOG_TAIL_CHARS)), failure);
        }
    }

    public StartTimes times() {
        return times;
    }

    /** Waits until an agent reports a leader. Fails if the process exits or a minute passes. */
    static StartTimes awaitLeader(Process process, InetSocketAddress address, long started, boolean aclsEnabled)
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
    static List<Integer> freePorts(int count) throws IOException {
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

    @Override
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public InetSocketAddress dnsAddress() {
        return dnsAddress;
    }

    @Override
    public Optional<InetSocketAddress> serverAddress() {
        return Optional.of(serverAddress);
    }

    @Override
    public Optional<InetSocketAddress> grpcAddress() {
        return settings.mesh() ? Optional.of(new InetSocketAddress(address.getAddress(), grpcPort)) : Optional.empty();
    }

    @Override
    public Optional<Https> https() {
        return Optional.ofNullable(https);
    }

    @Override
    public Optional<Target> joinedDatacenter() throws IOException {
        return secondAgent(wanPort);
    }

    @Override
    public Optional<Target> otherCluster() throws IOException {
        return secondAgent(0);
    }

    private Optional<Target> secondAgent(int primaryWanPort) throws IOException {
        if (secondary == null) {
            try {
                secondary = start(settings, Https.Access.NONE, primaryWanPort);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", interrupted);
            }
        }
        return Optional.of(secondary);
    }

    @Override
    public Optional<ProcessMetrics> process() {
        return Optional.of(new ProcessMetrics(
                secondary == null ? List.of(process.pid()) : List.of(process.pid(), secondary.process.pid())));
    }

    @Override
    public void close() throws IOException {
        if (secondary != null) {
            secondary.close();
        }
        kill(process);
        deleteRecursively(directory);
    }

    /** Kills a process and waits for it to exit. */
    static void kill(Process process) {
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
