package dev.praetor.interop.doctor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.Agent;
import dev.praetor.agent.HostContext;
import dev.praetor.agent.cluster.Network;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.join.EnrolledIdentity;
import dev.praetor.agent.join.FirstStart;
import dev.praetor.agent.start.DataDirectory;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.base.time.Time;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RaftProgress;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.interop.fault.cluster.FaultLibrary;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent in this process, with its own configuration directory and clock. It keeps its ports across restarts. Used
 * by one thread at a time.
 */
final class Node implements AutoCloseable {
    /** The delay of a sync that never returns. */
    static final long HANG = -1;

    private static final List<String> PORTS =
            List.of("http", "https", "server", "serf_lan", "serf_wan", "dns", "grpc_tls");

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path directory;
    private final String address;
    private final List<Integer> ports = Ports.free(PORTS.size());
    private boolean dev;
    private String token = "";
    private volatile Duration clockError = Duration.ZERO;
    private volatile @Nullable Agent agent;

    /** @param address a loopback address for cluster traffic */
    Node(Path parent, String name, String address) throws IOException {
        this.directory = Files.createDirectory(parent.resolve(name));
        this.address = address;
        configure("base", """
            node_name = "%s"
            bind_addr = "%s"
            data_dir = "%s"
            retry_interval = "1s"
            telemetry { prometheus_retention_time = "1h" }
            autopilot { server_stabilization_time = "1s", cleanup_dead_servers = false }
            ports { http = %d, server = %d, serf_lan = %d, serf_wan = %d, dns = %d }
            """.formatted(
                        name,
                        address,
                        file("data"),
                        port("http"),
                        port("server"),
                        port("serf_lan"),
                        port("serf_wan"),
                        port("dns")));
        configure("grpc", "ports { grpc = -1, grpc_tls = -1 }");
    }

    int port(String kind) {
        return ports.get(PORTS.indexOf(kind));
    }

    /** Returns the address of a port for cluster traffic. */
    String address(String kind) {
        return address + ":" + port(kind);
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    String configFlag() {
        return "-config-dir=" + directory;
    }

    /** Writes or replaces a configuration file. Files override those that precede them in alphabetical order. */
    Node configure(String name, String hcl) throws IOException {
        Files.writeString(file(name + ".hcl"), hcl);
        return this;
    }

    Node retryJoin(Node other) throws IOException {
        return configure("join", "retry_join = [\"%s\"]".formatted(other.address("serf_lan")));
    }

    Node retryJoinServerPort(Node other) throws IOException {
        return configure("join", "retry_join = [\"%s\"]".formatted(other.address("server")));
    }

    Node dev() {
        dev = true;
        return this;
    }

    Node init() throws IOException {
        configure("https", "ports { https = %d }".formatted(port("https")));
        doctor().run("init", configFlag()).assertSuccess();
        return useManagementToken();
    }

    Node useManagementToken() throws IOException {
        return useToken(Files.readString(file("management.token")).strip());
    }

    Node join(Node server, String joinToken) throws IOException {
        configure("https", "ports { https = %d }".formatted(port("https")));
        doctor().run("join", configFlag(), joinToken).assertSuccess();
        return useToken(server.token);
    }

    /** Joins as another server. */
    Node joinAsServer(Node server) throws IOException {
        return join(server, server.doctor().prepare("join-token", "create", "-server"));
    }

    Node joinAsClient(Node server) throws IOException {
        return join(server, server.doctor().prepare("join-token", "create"));
    }

    String token() {
        return token;
    }

    Node useToken(String secret) {
        token = secret;
        return this;
    }

    Doctor doctor() {
        return doctor(token);
    }

    Doctor doctor(String secret) {
        return new Doctor(Map.of("CONSUL_HTTP_ADDR", "127.0.0.1:" + port("http"), "CONSUL_HTTP_TOKEN", secret));
    }

    CompletableFuture<String> get(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port("http") + path))
                .header("X-Consul-Token", token)
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
    }

    /** Returns the status of the response. */
    int put(String path, String body) {
        return send("PUT", path, body).statusCode();
    }

    HttpResponse<String> send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port("http") + path))
                .header("X-Consul-Token", token)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    String metrics() {
        return get("/v1/agent/metrics?format=prometheus").join();
    }

    void setClockError(Duration error) {
        clockError = error;
    }

    /** Starts the agent, or restarts it. */
    Node start() throws ConfigException, StartException {
        close();
        RuntimeConfig config = load();
        String generated = UUID.randomUUID().toString();
        Clock clock = new Clock() {
            @Override
            public long wallMillis() {
                return System.currentTimeMillis() + clockError.toMillis();
            }

            @Override
            public long nanoTime() {
                return System.nanoTime();
            }
        };
        agent = Agent.start(
                config,
                dev ? generated : DataDirectory.open(file("data")).nodeId("", generated),
                new HostContext(
                        () -> {},
                        () -> {},
                        this::reload,
                        (message, _) -> System.err.println(directory + ": " + message),
                        LogSystem.current(),
                        new Time(clock, new SleepingTimers("timers")),
                        Executors.newVirtualThreadPerTaskExecutor(),
                        Network.INSTANCE));
        return this;
    }

    /** Starts the agent as a process of the packaged binary instead. */
    TestAgent launch() {
        return launch(Executable.path());
    }

    TestAgent launch(String executable) {
        close();
        return TestAgent.launch(executable, requireNonNull(directory.getParent()), List.of(configFlag()));
    }

    /** Starts a process whose disk {@link #delaySyncs} controls. */
    TestAgent launch(FaultLibrary faults) throws IOException {
        close();
        Files.write(file("faults"), new byte[4096]);
        return TestAgent.launch(
                requireNonNull(directory.getParent()),
                List.of(configFlag()),
                Map.of(
                        "LD_PRELOAD", faults.file().toString(),
                        "PRAETOR_FAULT_CONTROL", file("faults").toString(),
                        "PRAETOR_FAULT_DIRECTORY", file("data").toString()));
    }

    /** Sets the first control word of {@code faults.c}. */
    void delaySyncs(long micros) throws IOException {
        byte[] word = ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.nativeOrder())
                .putLong(micros)
                .array();
        Files.write(file("faults"), word, StandardOpenOption.WRITE);
    }

    /** Starts a process that must fail, and returns its output. */
    String failToStart() {
        try (TestAgent process = launch()) {
            Doctor.eventually(() ->
                    assertThat(process.process().isAlive()).as(process::log).isFalse());
            assertThat(process.awaitExit()).isNotZero();
            return process.log();
        }
    }

    /**
     * Waits for the Raft snapshot that a server takes soon after {@code init} or {@code join}. Call this before a write
     * whose log entry the test will damage, because the server does not need an entry that the snapshot covers.
     */
    void awaitFirstSnapshot() {
        Doctor.eventually(() -> {
            HttpResponse<String> self = send("GET", "/v1/agent/self", "");
            assertThat(self.statusCode()).as(self::body).isEqualTo(200);
            assertThat(RaftProgress.stat(self.body(), "last_snapshot_index")).isPositive();
        });
    }

    /** Returns the write-ahead log of this stopped server that holds a value. */
    Path logWith(String value) throws IOException {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(file("data/consensus/log"), "*.log")) {
            for (Path log : logs) {
                if (Files.readString(log, ISO_8859_1).contains(value)) {
                    return log;
                }
            }
        }
        throw new AssertionError("no log holds " + value);
    }

    /** Moves files or directories to a new directory outside this node's, and returns that. */
    Path moveAway(List<String> names) throws IOException {
        Path safe = Files.createTempDirectory(requireNonNull(directory.getParent()), "kept");
        for (String name : names) {
            Files.move(file(name), safe.resolve(file(name).getFileName()));
        }
        return safe;
    }

    /** Moves the contents of the data directory away, and returns their new directory. */
    Path emptyDataDirectory() throws IOException {
        try (Stream<Path> files = Files.list(file("data"))) {
            return moveAway(files.map(Path::toString).toList());
        }
    }

    private RuntimeConfig load() throws ConfigException, StartException {
        ConfigSources sources = new ConfigSources(
                dev, Map.of(), Map.of(), List.of(directory.toString()), "", List.of(), List.of(), "host");
        HostAddresses host = HostAddresses.ofThisMachine();
        EnrolledIdentity identity = new EnrolledIdentity();
        RuntimeConfig files = ConfigLoader.load(sources, host, null, identity);
        return ConfigLoader.load(sources, host, FirstStart.settings(files), identity);
    }

    private void reload() {
        try {
            requireNonNull(agent).reload(load());
        } catch (ConfigException | StartException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Stops the agent without leaving the cluster. Idempotent. */
    @Override
    public void close() {
        Agent running = agent;
        agent = null;
        if (running != null) {
            running.close();
        }
    }
}
