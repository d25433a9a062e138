package dev.praetor.interop.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** An agent process on free loopback ports. It is killed when it is closed, or else when its test class ends. Owned by the test thread. */
public final class TestAgent extends AgentProcess {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

    private TestAgent(Path logFile) {
        super(logFile, freePorts("http", "server", "serf_lan", "serf_wan"), Duration.ofSeconds(30));
    }

    /** Starts {@code agent -dev} and waits until it has a leader. */
    public static TestAgent dev(Path directory) {
        return dev(directory, List.of());
    }

    /** Like {@link #dev(Path)}, with additional flags. */
    public static TestAgent dev(Path directory, List<String> flags) {
        return dev(directory, flags, Map.of());
    }

    /** Like {@link #dev(Path)}, with additional environment variables. */
    public static TestAgent dev(Path directory, Map<String, String> environment) {
        return dev(directory, List.of(), environment);
    }

    /** Like {@link #dev(Path)}, with additional flags and environment variables. */
    public static TestAgent dev(Path directory, List<String> flags, Map<String, String> environment) {
        return launch(directory, prepend(flags, "-dev"), environment).awaitLeader();
    }

    /** Starts one durable server that keeps its data in {@code directory/data}, and waits until it has a leader. */
    public static TestAgent durable(Path directory) {
        return durable(directory, List.of());
    }

    /** Like {@link #durable(Path)}, with additional flags. */
    public static TestAgent durable(Path directory, List<String> flags) {
        return start(
                directory,
                prepend(
                        flags,
                        "-server",
                        "-bootstrap",
                        "-data-dir",
                        directory.resolve("data").toString()));
    }

    /** Starts an agent with additional flags and waits until it has a leader. */
    public static TestAgent start(Path directory, List<String> flags) {
        return start(Executable.path(), directory, flags);
    }

    /** Starts an agent from another executable, such as a link to the launcher. */
    public static TestAgent start(String executable, Path directory, List<String> flags) {
        return launch(executable, directory, flags).awaitLeader();
    }

    /** Starts an agent of a real Consul and waits until it has a leader. */
    public static TestAgent start(RealConsul consul, Path directory, List<String> flags) {
        return launch(consul.executable(), directory, flags, consul.hasGrpcTls(), Map.of())
                .awaitLeader();
    }

    /** Starts an agent and returns at once. */
    public static TestAgent launch(String executable, Path directory, List<String> flags) {
        return launch(executable, directory, flags, true, Map.of());
    }

    /** Starts the packaged binary with more environment variables, and does not wait for a leader. */
    public static TestAgent launch(Path directory, List<String> flags, Map<String, String> environment) {
        return launch(Executable.path(), directory, flags, true, environment);
    }

    /** Starts the packaged binary with its own host name and without {@code node_name}, and returns at once. */
    static TestAgent launchOnHost(
            String hostName, Path directory, List<String> flags, Map<String, String> environment) {
        return launch(Executable.onHost(hostName), "", directory, flags, true, environment);
    }

    /** Like {@link #start(Path, List)}, with a maximum heap size such as {@code 128m}. */
    public static TestAgent withHeap(String size, Path directory, List<String> flags) {
        String options = System.getenv().getOrDefault("PRAETOR_JAVA_OPTIONS", "") + " -Xmx" + size;
        return launch(directory, flags, Map.of("PRAETOR_JAVA_OPTIONS", options)).awaitLeader();
    }

    private static TestAgent launch(
            String executable,
            Path directory,
            List<String> flags,
            boolean hasGrpcTls,
            Map<String, String> environment) {
        return launch(List.of(executable), "\"node_name\": \"interop\",", directory, flags, hasGrpcTls, environment);
    }

    private static TestAgent launch(
            List<String> executable,
            String nameSetting,
            Path directory,
            List<String> flags,
            boolean hasGrpcTls,
            Map<String, String> environment) {
        try {
            TestAgent agent = new TestAgent(Files.createTempFile(directory, "agent", ".log"));
            Path configuration = Files.createTempFile(directory, "agent", ".json");
            Files.writeString(configuration, """
                {%s "bind_addr": "127.0.0.1", "client_addr": "127.0.0.1",
                 "performance": {"raft_multiplier": 1}, "disable_update_check": true,
                 "ports": {%s, "dns": -1, "grpc": -1%s}}
                """.formatted(
                            nameSetting, agent.formatPorts("\"%s\": %d"), hasGrpcTls ? ", \"grpc_tls\": -1" : ""));
            agent.startProcess(executable, prepend(flags, "-config-file", configuration.toString()), environment);
            return agent;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits until the agent has a leader and its own service is in the catalog. */
    public TestAgent awaitLeader() {
        try {
            Awaitility.await()
                    .atMost(START_TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> !isAlive()
                            || get("/v1/status/leader").body().contains(":")
                                    && get("/v1/catalog/service/consul").body().contains("\"consul\""));
        } catch (ConditionTimeoutException late) {
            close();
            throw new IllegalStateException("the agent at " + url() + " has no leader", late);
        }
        if (!isAlive()) {
            throw new IllegalStateException("the agent exited with status " + awaitExit() + "; its log:\n" + log());
        }
        return this;
    }

    public int httpPort() {
        return port("http");
    }

    /** Returns the LAN join address. */
    public String lanAddress() {
        return "127.0.0.1:" + port("serf_lan");
    }

    /** Returns the WAN join address. */
    public String wanAddress() {
        return "127.0.0.1:" + port("serf_wan");
    }

    /** {@code http://127.0.0.1:port}. */
    public String url() {
        return "http://127.0.0.1:" + httpPort();
    }

    /** Returns the environment variables that point the CLI and clients at this agent. */
    public Map<String, String> environment() {
        return Map.of(
                "CONSUL_HTTP_ADDR", url(), "CONSUL_HOST", "127.0.0.1", "CONSUL_PORT", Integer.toString(httpPort()));
    }

    public HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(URI.create(url() + path)).build());
    }

    public HttpResponse<String> put(String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(url() + path))
                .PUT(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    public HttpResponse<String> post(String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(url() + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    public HttpResponse<String> delete(String path) {
        return send(HttpRequest.newBuilder(URI.create(url() + path)).DELETE().build());
    }

    private static HttpResponse<String> send(HttpRequest request) {
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
