package dev.praetor.interop.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Agents from {@code init} and {@code join} on loopback. All ports but the HTTP port survive a restart. Owned by the test
 * thread.
 */
public final class EnrolledCluster implements AutoCloseable {

    /** The first server. */
    public static final String FIRST = "s1";

    private final Path directory;
    private final Map<String, String> environment;
    private final Map<String, TestAgent> agents = new HashMap<>();
    private final Map<String, Integer> httpsPorts = new HashMap<>();
    private final Map<String, String> hostNames = new HashMap<>();
    private String management = "";

    public EnrolledCluster(Path directory) {
        this(directory, Map.of());
    }

    /** @param environment additional variables for the agents */
    public EnrolledCluster(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = environment;
    }

    /**
     * Gives a node's next processes their own host name, which needs root. If the node is not enrolled yet, it gets no
     * {@code node_name}, so the host name must then be the node's name.
     */
    public void setHostName(String node, String hostName) {
        hostNames.put(node, hostName);
    }

    /** Starts the first server, with additional settings in HCL. */
    public void init(String settings) throws IOException {
        runOn(FIRST, "init", configure(FIRST, settings));
        management = Files.readString(file(FIRST, "management.token")).strip();
        start(FIRST);
    }

    /** Enrolls and starts another agent. */
    public void join(String node, boolean server, String settings) throws IOException {
        enroll(node, server, settings);
        start(node);
    }

    /** Enrolls another agent without starting it. */
    public void enroll(String node, boolean server, String settings) throws IOException {
        String config = configure(node, settings);
        await().untilAsserted(() -> runOn(node, "join", config, run("join-token", "create", "-server=" + server)));
    }

    private void runOn(String node, String... arguments) {
        String hostName = hostNames.get(node);
        List<String> executable = hostName == null ? List.of(Executable.path()) : Executable.onHost(hostName);
        ExternalProgram.run(
                directory,
                Map.of(),
                Stream.concat(executable.stream(), Stream.of(arguments)).toArray(String[]::new));
    }

    private String configure(String node, String settings) throws IOException {
        Path config = Files.createDirectories(directory.resolve(node));
        List<Integer> ports = Ports.free(4);
        httpsPorts.put(node, ports.getFirst());
        String name = hostNames.containsKey(node) ? "" : "node_name = \"" + node + "\"";
        Files.writeString(config.resolve("own.hcl"), """
            %s
            bind_addr = "127.0.0.1"
            autopilot { server_stabilization_time = "1s" }
            ports { https = %d, server = %d, serf_lan = %d, serf_wan = %d, dns = -1, grpc = -1, grpc_tls = -1 }
            %s
            """.formatted(
                        name, ports.get(0), ports.get(1), ports.get(2), ports.get(3), settings));
        return "-config-dir=" + config;
    }

    /** Starts an enrolled agent, and waits until it finds itself in the catalog. */
    public void start(String node) {
        TestAgent agent = launch(node);
        await().ignoreExceptions()
                .failFast(() -> assertThat(agent.isAlive()).as("%s runs", node).isTrue())
                .untilAsserted(
                        () -> assertThat(agent.get(authorized("catalog/nodes")).body())
                                .contains("\"Node\":\"" + node));
    }

    /** Starts an agent without waiting for it to join. */
    public TestAgent launch(String node) {
        List<String> flags = List.of("-config-dir=" + directory.resolve(node));
        String hostName = hostNames.get(node);
        TestAgent agent = hostName == null
                ? TestAgent.launch(directory, flags, environment)
                : TestAgent.launchOnHost(hostName, directory, flags, environment);
        agents.put(node, agent);
        return agent;
    }

    public TestAgent agent(String node) {
        return agents.get(node);
    }

    public String managementToken() {
        return management;
    }

    public int httpsPort(String node) {
        return httpsPorts.get(node);
    }

    /** Returns a file in an agent's configuration directory. */
    public Path file(String node, String name) {
        return directory.resolve(node).resolve(name);
    }

    /** Reads a path under {@code /v1/} from the first server with the management token. Retries errors. */
    public String get(String path) {
        return await().until(() -> agent(FIRST).get(authorized(path)), response -> response.statusCode() == 200)
                .body();
    }

    /** Creates a token with the given rules, and returns its secret. */
    public String token(String rules) {
        String quoted = rules.replace("\"", "\\\"").replace('\n', ' ');
        HttpResponse<String> created = await().until(
                        () -> {
                            UUID name = UUID.randomUUID();
                            agent(FIRST)
                                    .put(
                                            authorized("acl/policy"),
                                            "{\"Name\":\"%s\",\"Rules\":\"%s\"}".formatted(name, quoted));
                            return agent(FIRST)
                                    .put(authorized("acl/token"), "{\"Policies\":[{\"Name\":\"%s\"}]}".formatted(name));
                        },
                        response -> response.statusCode() == 200);
        return created.body().replaceFirst("(?s).*\"SecretID\":\"([^\"]+).*", "$1");
    }

    /** Runs a command against the first server with the management token, and returns its output. */
    public String run(String... arguments) {
        return ExternalProgram.run(
                        directory,
                        Map.of("CONSUL_HTTP_ADDR", agent(FIRST).url(), "CONSUL_HTTP_TOKEN", management),
                        Stream.concat(Stream.of(Executable.path()), Stream.of(arguments))
                                .toArray(String[]::new))
                .strip();
    }

    private String authorized(String path) {
        return "/v1/" + path + (path.contains("?") ? "&" : "?") + "token=" + management;
    }

    @Override
    public void close() {
        agents.values().forEach(TestAgent::close);
    }
}
