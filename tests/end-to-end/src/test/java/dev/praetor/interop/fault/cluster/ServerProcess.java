package dev.praetor.interop.fault.cluster;

import dev.praetor.interop.agent.AgentProcess;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One durable server, run as a process of the packaged binary and tracked across restarts. Signals only the process
 * that it started. Owned by the fault thread.
 */
public final class ServerProcess extends AgentProcess implements Closeable {

    private static final Pattern BYTES_SENT = Pattern.compile("bytes_sent:(\\d+)");

    private final String executable;
    private final String name;
    private final Path directory;
    private final Host host;
    private final @Nullable DiskAndClock faults;
    private final List<String> flags;
    private final int raftMultiplier;
    private final Map<String, String> environment;
    private boolean paused;
    private int starts;

    /**
     * @param flags extra command-line flags
     * @param raftMultiplier scales election timeouts
     * @param environment extra environment variables
     */
    ServerProcess(
            String executable,
            String name,
            Path directory,
            Host host,
            @Nullable DiskAndClock faults,
            List<String> flags,
            int raftMultiplier,
            Map<String, String> environment) {
        super(directory.resolve("log"), host.ports(), Duration.ofSeconds(60));
        this.executable = executable;
        this.name = name;
        this.directory = directory;
        this.host = host;
        this.faults = faults;
        this.flags = List.copyOf(flags);
        this.raftMultiplier = raftMultiplier;
        this.environment = Map.copyOf(environment);
    }

    public String name() {
        return name;
    }

    public String nodeId() throws IOException {
        return Files.readString(data().resolve("node-id")).strip();
    }

    /** Returns the IP address. */
    public String address() {
        return host.address();
    }

    /** Returns the address as {@code status/leader} reports it. */
    public String serverAddress() {
        return host.address() + ":" + port("server");
    }

    /** Returns the LAN gossip address. */
    public String serfAddress() {
        return host.address() + ":" + port("serf_lan");
    }

    public SocketAddress http() {
        return host.http();
    }

    /** Returns the HTTP address for the Java client and the commands. */
    public String url() {
        return http() instanceof InetSocketAddress tcp
                ? "http://" + address() + ":" + tcp.getPort()
                : host.httpSetting();
    }

    /** Returns the data directory as the test process sees it. */
    public Path data() {
        return host.externalData();
    }

    /** Returns the controls for disk and clock faults, if they are available. */
    public Optional<DiskAndClock> faults() {
        return Optional.ofNullable(faults);
    }

    /** Returns the server's private disk, if it has one. */
    public Optional<DedicatedDisk> dedicatedDisk() {
        return host instanceof NamespaceHost namespace && namespace.hasDedicatedDisk()
                ? Optional.of(namespace::fill)
                : Optional.empty();
    }

    /** A private disk that can be filled. */
    @FunctionalInterface
    public interface DedicatedDisk {

        /** Fills the disk completely, or frees the space again. */
        void fill(boolean full) throws IOException;
    }

    /** Starts the server without waiting for it to be ready. */
    public void start() throws IOException {
        if (isAlive()) {
            return;
        }
        Path configuration = directory.resolve("agent.json");
        String tuning = raftMultiplier == Layout.UNTUNED ? "" : """
            "performance": {"raft_multiplier": %d, "rpc_hold_timeout": "2s"},
            "raft_snapshot_threshold": 2000, "raft_snapshot_interval": "5s", "raft_trailing_logs": 1000,
            "leave_on_terminate": false, "autopilot": {"server_stabilization_time": "1s", "cleanup_dead_servers": false},
            """.formatted(raftMultiplier);
        int dns = raftMultiplier == Layout.UNTUNED ? DnsConnection.PORT : -1;
        Files.writeString(configuration, """
            {"node_name": "%s", "server": true, "bind_addr": "%s", "data_dir": "%s", "log_level": "info",
             "addresses": {"http": "%s"}, "ports": {%s, "dns": %d, "grpc": -1, "grpc_tls": -1},
             %s"limits": {"http_max_conns_per_client": 1000}}
            """.formatted(
                        name, host.address(), host.data(), host.httpSetting(), formatPorts("\"%s\": %d"), dns, tuning));
        Map<String, String> variables = new HashMap<>(environment);
        faults().ifPresent(injected -> variables.putAll(injected.environment()));
        startProcess(
                host.command(List.of(executable)), prepend(flags, "-config-file", configuration.toString()), variables);
        starts++;
        paused = false;
    }

    /** Prepares a program that runs on this agent's host, and finds the agent through its environment. */
    public ProcessBuilder program(String... command) {
        ProcessBuilder builder = new ProcessBuilder(host.command(List.of(command)));
        builder.environment().put("CONSUL_HTTP_ADDR", url());
        return builder;
    }

    /** Returns the number of times the server was started. */
    public int starts() {
        return starts;
    }

    /** Returns the exit status, or empty if the server is running or was never started. */
    public Optional<Integer> exitStatus() {
        return starts == 0 || isAlive()
                ? Optional.empty()
                : Optional.of(process().exitValue());
    }

    /** Sends SIGKILL without waiting. */
    public void sendKill() {
        process().destroyForcibly();
    }

    /** Freezes the process with SIGSTOP. */
    public void pause() {
        if (isAlive()) {
            signal("STOP");
            paused = true;
        }
    }

    /** Returns whether the kernel reports that the process is a stopped JVM, and not a wrapper around a running one. */
    public boolean isFrozen() {
        Path entry = Path.of("/proc/" + process().pid());
        try {
            // The process has the launcher's name, so only its executable identifies it.
            return Files.readSymbolicLink(entry.resolve("exe")).endsWith("java")
                    && Files.readString(entry.resolve("stat")).contains(") T ");
        } catch (IOException exited) {
            return false;
        }
    }

    /** Resumes a paused process with SIGCONT. */
    public void resume() {
        if (paused && isAlive()) {
            signal("CONT");
            paused = false;
        }
    }

    /** Resets the outgoing RPC and Raft connections, and returns their number. Requires a private network. */
    public long resetConnections() throws IOException {
        return reset("dport");
    }

    /** Like {@link #resetConnections}, for the connections that other agents have opened to this server. */
    public long resetIncomingConnections() throws IOException {
        return reset("sport");
    }

    private long reset(String side) throws IOException {
        return serverPortSockets(side, "--kill").count();
    }

    /** Returns the bytes that this agent has sent on its open connections to a server. Requires a private network. */
    public long bytesSentTo(ServerProcess server) throws IOException {
        return serverPortSockets("dport", "--info")
                .filter(line -> line.contains(server.address() + ":") || line.contains(server.address() + "]:"))
                .flatMap(line -> BYTES_SENT.matcher(line).results())
                .mapToLong(sent -> Long.parseLong(sent.group(1)))
                .sum();
    }

    private Stream<String> serverPortSockets(String side, String option) throws IOException {
        if (!(host instanceof NamespaceHost namespace)) {
            throw new IllegalStateException(name + " shares its network with other processes");
        }
        String port = ":" + port("server");
        return namespace
                .holder()
                .run("ss", option, "--oneline", "--tcp", "--numeric", side, "=", port)
                .lines()
                .filter(line -> line.startsWith("ESTAB"));
    }

    /** Connects to the DNS port, which only an {@linkplain Layout#UNTUNED untuned} agent has. */
    public DnsConnection dns(Duration limit, ScheduledExecutorService timers) throws IOException {
        return new DnsConnection(host, limit, timers);
    }

    /** Empties the data directory of a stopped server. */
    public void deleteData() throws IOException {
        Programs.run(host.command(List.of("find", host.data().toString(), "-mindepth", "1", "-delete")));
    }

    @Override
    public void close() {
        kill();
        try {
            host.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
