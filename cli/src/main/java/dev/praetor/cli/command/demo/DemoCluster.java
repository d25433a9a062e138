package dev.praetor.cli.command.demo;

import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Three servers and a client agent from {@code init} and {@code join}. Only {@link #api} is thread-safe. */
final class DemoCluster {

    private static final String CLIENT = "client-1";
    private static final String FIRST_SERVER = "server-1";

    /** In the order of their ports. */
    private static final List<String> NODES = List.of(CLIENT, FIRST_SERVER, "server-2", "server-3");

    private static final String TOKEN_FILE = FIRST_SERVER + "/management.token";
    private static final String ANONYMOUS_TOKEN = "00000000-0000-0000-0000-000000000002";

    private static final String SERVER_SETTINGS = """
        # Lets new servers vote sooner.
        autopilot { server_stabilization_time = "1s" }
        # Keeps the steady writes out of the Timeline.
        history { exclude_prefixes = ["orders/"] }
        """;

    /** Lets DNS find services, and other browsers look around without a login. */
    private static final String VISITOR_RULES = """
        key_prefix "" { policy = "read" }
        node_prefix "" { policy = "read" }
        service_prefix "" { policy = "read" }
        session_prefix "" { policy = "read" }
        agent_prefix "" { policy = "read" }
        operator = "read"
        """;

    private static final String EDITOR_RULES = """
        key_prefix "" { policy = "write" }
        node_prefix "" { policy = "read" }
        service_prefix "" { policy = "read" }
        """;

    private final Workspace workspace;
    private final DemoPorts ports;
    private final Timers timers;
    private final Narrator narrator;
    private final String token;
    private final DemoApi api;
    private final Map<String, Workspace.Child> agents = new LinkedHashMap<>();

    private DemoCluster(Workspace workspace, DemoPorts ports, Timers timers, Narrator narrator)
            throws IOException, ClientException {
        this.workspace = workspace;
        this.ports = ports;
        this.timers = timers;
        this.narrator = narrator;
        token = Files.readString(tokenFile()).strip();
        api = apiOf(CLIENT);
    }

    /** Returns once the client agent serves requests. The new servers may not {@linkplain #awaitVoters vote} yet. */
    static DemoCluster start(Workspace workspace, DemoPorts ports, Timers timers, Narrator narrator)
            throws IOException, ClientException, InterruptedException {
        for (String node : NODES) {
            int port = ports.firstOf(NODES.indexOf(node));
            workspace.write(
                    node + "/demo.hcl",
                    node.equals(CLIENT)
                            ? settings(node, port, ports.dns())
                            : settings(node, port, -1) + SERVER_SETTINGS);
        }
        String init = "init -run -config-dir=" + FIRST_SERVER;
        narrator.command(init + " &");
        Workspace.Child first = workspace.start(FIRST_SERVER, init, Map.of());
        // init writes this file last.
        Polling.await("init", List.of(first), () -> Files.exists(workspace.path(FIRST_SERVER + "/cluster.json")));
        DemoCluster cluster = new DemoCluster(workspace, ports, timers, narrator);
        cluster.agents.put(FIRST_SERVER, first);
        cluster.joinOthers();
        return cluster;
    }

    /** Elections, timeouts and retries keep their defaults, so that the demo measures what users get. */
    private static String settings(String node, int port, int dnsPort) {
        return """
            node_name = "%s"
            bind_addr = "127.0.0.1"
            ports {
              http     = %s
              https    = %s
              serf_lan = %s
              server   = %s
              serf_wan = -1
              dns      = %s
              grpc     = -1
              grpc_tls = -1
            }
            # All customers have the same address.
            limits { http_max_conns_per_client = 1000 }
            """.formatted(node, port, port + 1, port + 2, port + 3, dnsPort);
    }

    private void joinOthers() throws IOException, ClientException, InterruptedException {
        awaitServing(FIRST_SERVER);
        DemoApi first = apiOf(FIRST_SERVER);
        first.createPolicy("visitor", VISITOR_RULES);
        first.createPolicy("editor", EDITOR_RULES);
        first.putToken(ANONYMOUS_TOKEN, "Anonymous Token", "visitor");
        for (String node : List.of("server-2", "server-3", CLIENT)) {
            workspace.write(node + ".join", first.createJoinToken(!node.equals(CLIENT)));
            startAgent(node, "join -run -config-dir=" + node + " @" + node + ".join");
        }
        awaitServing(CLIENT);
    }

    private void startAgent(String node, String command) throws IOException {
        narrator.command(command + " &");
        agents.put(node, workspace.start(node, command, Map.of()));
    }

    /** Only this cluster knows the token, so another agent that took the port is never sent a write. */
    private void awaitServing(String node) throws IOException, ClientException, InterruptedException {
        DemoApi agent = apiOf(node);
        Polling.await(node + " to find the leader", List.of(agent(node)), () -> {
            agent.get(new Target("/v1/acl/token/self"));
            return agent.leader().isPresent();
        });
    }

    /** Waits until all servers vote and have caught up, so that the cluster can lose one. */
    void awaitVoters() throws IOException, InterruptedException {
        Polling.await("all servers to vote", agents.values(), api::toleratesFailure);
    }

    /** Starts the agents that the user has stopped while exploring, and waits until the cluster can lose a server. */
    void restartStopped() throws IOException, InterruptedException {
        for (String node : NODES) {
            if (!process(node).isAlive()) {
                startAgent(node, "agent -config-dir=" + node);
            }
        }
        awaitVoters();
    }

    void restart(String node) throws IOException, ClientException, InterruptedException {
        startAgent(node, "agent -config-dir=" + node);
        awaitServing(node);
    }

    String leader() throws ClientException {
        return api.leader()
                .filter(agents::containsKey)
                .orElseThrow(() -> new ClientException("none of the demo's servers is the leader"));
    }

    Process process(String node) {
        return agent(node).process();
    }

    private Workspace.Child agent(String node) {
        return Objects.requireNonNull(agents.get(node));
    }

    /** Starts a command that connects to the client agent. */
    Workspace.Child startCommand(String name, String command) throws IOException {
        return workspace.start(
                name, command, Map.of("CONSUL_HTTP_ADDR", address(), "CONSUL_HTTP_TOKEN_FILE", TOKEN_FILE));
    }

    record Shown(int exitCode, String output) {}

    /** Runs a command, and prints it with its output. */
    Shown show(String command) throws IOException, InterruptedException {
        narrator.command(command);
        Workspace.Child child = startCommand("command", command);
        Shown shown = new Shown(child.await(), child.tail());
        narrator.output(shown.output());
        Files.delete(child.log());
        return shown;
    }

    /** Like {@link #show}, with a new token that has the user's name. */
    Shown showAs(String user, String command, String arguments)
            throws IOException, ClientException, InterruptedException {
        workspace.write(user + ".token", api.putToken("", user, "editor"));
        return show(command + " -token-file=" + user + ".token " + arguments);
    }

    /**
     * Returns a link that opens the web UI logged in. Its token works once, because the UI recognizes the description,
     * and replaces the token with a copy.
     */
    String createLoginLink() throws ClientException {
        return "http://" + address() + "/ui/#demo=" + api.putToken("", "demo login link", "global-management");
    }

    /** Returns the client agent's API. */
    DemoApi api() {
        return api;
    }

    String address() {
        return addressOf(CLIENT);
    }

    Path tokenFile() {
        return workspace.path(TOKEN_FILE);
    }

    private DemoApi apiOf(String node) throws ClientException {
        return DemoApi.of(addressOf(node), token, timers);
    }

    private String addressOf(String node) {
        return "127.0.0.1:" + ports.firstOf(NODES.indexOf(node));
    }
}
