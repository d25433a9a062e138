package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.RealConsul;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/**
 * A datacenter of real Consul agents and Praetor standbys, with ACLs, TLS and a gossip key. Datacenters in one directory
 * share their CA. Each agent's output is in {@code NAME.log} there. Owned by the test thread.
 */
final class MigratingDatacenter implements AutoCloseable {
    /** The error if Consul's anti-entropy runs just before the pause. It says to try again, so the tests do, once. */
    static final String REDIRECT_UNDONE = "Consul has sent its own addresses to its peers again";

    private static final Pattern LOST_SNAPSHOT =
            Pattern.compile("500 \\(failed to decode response: .*connection reset by peer");

    private static final String COMMON = """
        encrypt = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="
        retry_interval = "1s"
        retry_interval_wan = "1s"
        performance { leave_drain_time = "1s" }
        acl {
          enabled = true
          default_policy = "deny"
          tokens { agent = "%1$s", replication = "%1$s" }
        }
        tls {
          defaults { ca_file = "consul-agent-ca.pem", verify_outgoing = true }
          internal_rpc { verify_server_hostname = true }
        }
        """.formatted(Machine.TOKEN);
    private static final String SERVER = """
        server = true
        acl { tokens { initial_management = "%s" } }
        auto_encrypt { allow_tls = true }
        autopilot { server_stabilization_time = "1s" }
        tls { internal_rpc { verify_incoming = true } }
        """.formatted(Machine.TOKEN);

    private final RealConsul release;
    private final String consul;
    private final Path directory;
    private final String name;
    private final String extraConfig;
    private final List<Machine> consulServers = new ArrayList<>();
    private final List<Machine> praetorServers = new ArrayList<>();
    private final List<Machine> clients = new ArrayList<>();

    MigratingDatacenter(Path directory) {
        this(directory, "dc1", "");
    }

    /** @param extraConfig HCL for every server */
    MigratingDatacenter(Path directory, String name, String extraConfig) {
        this(RealConsul.require(), directory, name, extraConfig);
    }

    MigratingDatacenter(RealConsul release, Path directory, String name, String extraConfig) {
        this.release = release;
        this.consul = release.executable();
        this.directory = directory;
        this.name = name;
        this.extraConfig = extraConfig;
        if (!Files.exists(directory.resolve("consul-agent-ca.pem"))) {
            ExternalProgram.run(directory, Map.of(), consul, "tls", "ca", "create");
        }
        for (String role : List.of("-server", "-client")) {
            ExternalProgram.run(directory, Map.of(), consul, "tls", "cert", "create", role, "-dc=" + name);
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    /** Starts Consul's servers, and waits until they are all healthy voters. */
    List<Machine> startConsul(int count) {
        startServers(consul, "consul", count, "", consulServers);
        consulServers.forEach(this::awaitRegistered);
        eventually(() -> assertThat(consulServers.getFirst().get("/v1/operator/autopilot/health"))
                .doesNotContain("\"Voter\":false"));
        if (!release.hasDnsToken()) {
            allowAnonymousDns(consulServers.getFirst());
        }
        return consulServers();
    }

    private void allowAnonymousDns(Machine server) {
        server.put("/v1/acl/policy", """
            {"Name": "dns-%s", "Rules": "node_prefix \\"\\" { policy = \\"read\\" } service_prefix \\"\\" { policy = \\"read\\" }"}
            """.formatted(name));
        server.put(
                "/v1/acl/token/00000000-0000-0000-0000-000000000002",
                "{\"Policies\": [{\"Name\": \"dns-" + name + "\"}]}");
    }

    /** Starts Praetor's servers, and waits until they have stored their phase and Consul lists them as peers. */
    List<Machine> startStandbys(int count) {
        startServers(Executable.path(), "praetor", count, "migration { from_consul = true }", praetorServers);
        for (Machine server : praetorServers) {
            awaitRegistered(server);
            eventually(() -> {
                assertThat(server.log()).contains("phase=standby");
                assertThat(server.get("/v1/operator/raft/configuration")).contains(server.address("server"));
            });
        }
        return praetorServers();
    }

    /** Starts one more standby with additional HCL, and returns at once. */
    Machine startStandbyWith(String node, String config) {
        Machine standby = machine(Executable.path(), node)
                .configure(certificate("server"))
                .configure(SERVER + "migration { from_consul = true }\n" + join(servers()))
                .configure(config);
        clients.add(standby);
        return standby.start();
    }

    /** Starts ordinary Praetor servers with the names of Consul's servers, which must have left, and no data. */
    List<Machine> replaceConsulServers() throws IOException {
        for (Machine old : consulServers) {
            Files.move(directory.resolve(old.name()), directory.resolve(old.name() + ".old"));
        }
        int count = consulServers.size();
        consulServers.clear();
        startServers(Executable.path(), "consul", count, "", consulServers);
        consulServers.forEach(this::awaitRegistered);
        return consulServers();
    }

    private void startServers(String executable, String kind, int count, String config, List<Machine> servers) {
        for (int number = 1; number <= count; number++) {
            servers.add(machine(executable, kind + number)
                    .configure(certificate("server"))
                    .configure(SERVER + "bootstrap_expect = " + count)
                    .configure(executable.equals(consul) ? logStore(number) : "")
                    .configure(config)
                    .configure(extraConfig));
        }
        servers.forEach(server -> server.configure(join(servers())).start());
    }

    /** Mixes Consul's log stores, which treat the gaps that snapshots leave in a log differently. */
    private static String logStore(int number) {
        return number == 1 ? "" : "raft_logstore { backend = \"%s\" }".formatted(number == 2 ? "boltdb" : "wal");
    }

    /** Starts a Consul client agent with a certificate, and waits until it is in the catalog. */
    Machine startClient() {
        return startClientWith("");
    }

    /** Like {@link #startClient()}, with more HCL. */
    Machine startClientWith(String config) {
        return startClient(certificate("client") + join(servers()) + "\n" + config);
    }

    /** Starts a Consul client agent that gets its certificate from one server. */
    Machine startAutoEncryptClient(Machine server) {
        // Consul sends the request to the join address, on the client's own server port.
        return startClient("auto_encrypt { tls = true }\nports { server = %d }\n%s"
                .formatted(server.port("server"), join(List.of(server))));
    }

    /** Starts a Consul client agent with its own way to join and get a certificate. */
    Machine startClient(String config) {
        return startClient(consul, config);
    }

    private Machine startClient(String executable, String config) {
        Machine client = machine(executable, "client" + (clients.size() + 1)).configure(config);
        clients.add(client);
        awaitRegistered(client.start());
        return client;
    }

    Machine startPraetorClient(String config) {
        return startClient(Executable.path(), config + join(servers()));
    }

    private Machine machine(String executable, String node) {
        return new Machine(executable, name + "-" + node, directory)
                .configure(COMMON + "datacenter = \"" + name + "\"")
                .configure(release.hasDnsToken() ? "acl { tokens { dns = \"" + Machine.TOKEN + "\" } }" : "");
    }

    String certificate(String role) {
        return "tls { defaults { cert_file = \"%1$s.pem\", key_file = \"%1$s-key.pem\" } }\n"
                .formatted(name + "-" + role + "-consul-0");
    }

    /** Returns the HCL that joins these agents. */
    static String join(List<Machine> members) {
        return members.stream()
                .map(member -> "\"" + member.address("serf_lan") + "\"")
                .collect(Collectors.joining(", ", "retry_join = [", "]"));
    }

    private void awaitRegistered(Machine agent) {
        eventually(() -> assertThat(!agent.isRunning()
                        || agent.get("/v1/health/node/" + agent.name()).contains("passing"))
                .isTrue());
        assertThat(agent.isRunning()).as(agent::log).isTrue();
    }

    List<Machine> consulServers() {
        return List.copyOf(consulServers);
    }

    List<Machine> praetorServers() {
        return List.copyOf(praetorServers);
    }

    private List<Machine> servers() {
        return Stream.concat(consulServers.stream(), praetorServers.stream()).toList();
    }

    /** Waits until one of these servers leads its Raft cluster. */
    static Machine leaderOf(List<Machine> servers) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> servers.stream().filter(Machine::isLeader).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Runs {@code migrate run} or {@code migrate back}, with a pause that suits an overloaded machine. */
    void migrate(String direction) {
        ExternalProgram.Result result = tryToMigrate(direction);
        if (result.output().contains(REDIRECT_UNDONE)) {
            result = tryToMigrate(direction);
        }
        result.assertSuccess();
    }

    private ExternalProgram.Result tryToMigrate(String direction) {
        // Only detects a hang. The command changes the servers one by one, and ten of them can share two cores.
        Duration timeout = Duration.ofMinutes(5);
        return leaderOf(praetorServers).run(timeout, "migrate", direction, "-max-pause=30s", "-settings-checked");
    }

    /** Runs {@code migrate check} against an agent, asserts that it finds nothing to fix, and returns its output. */
    String assertReady(Machine agent) {
        ExternalProgram.Result check = check(agent);
        // A Consul agent that forwards a snapshot request occasionally loses the leader's response to a reset.
        if (LOST_SNAPSHOT.matcher(check.output()).find()) {
            check = check(agent);
        }
        boolean newer = release.isNewerThanKnown();
        assertThat(check.status()).as(check.output()).isEqualTo(newer ? 1 : 0);
        assertThat(check.output().lines().filter(line -> line.startsWith("warn")))
                .as(check.output())
                .hasSize(newer ? 1 : 0)
                .allMatch(line -> line.contains(" version "));
        return check.output();
    }

    private ExternalProgram.Result check(Machine agent) {
        return ExternalProgram.runToExit(
                Duration.ofMinutes(1), directory, agent.environment(), List.of(Executable.path(), "migrate", "check"));
    }

    /** Asserts that both the preflight and a forced takeover fail for a reason, and that Consul still leads. */
    void assertRefused(String reason) {
        Machine standby = leaderOf(praetorServers);
        ExternalProgram.Result check = standby.run(
                "migrate", "check", "-http-addr=" + consulServers.getFirst().address("http"));
        assertThat(check.output()).contains(reason);
        assertThat(check.status()).isEqualTo(2);
        assertThat(standby.run("migrate", "run", "-force").output()).contains("Cannot migrate", reason);
        assertThat(consulServers).anyMatch(Machine::isLeader);
    }

    /** Checks a datacenter at one stage of its migration. */
    @FunctionalInterface
    interface StageCheck {
        /**
         * Runs the check.
         *
         * @param stage a unique name, usable as a key or service name
         * @param server a server of the cluster that is in charge
         */
        void run(String stage, Machine server) throws Exception;
    }

    /** Takes over, goes back, takes over again and retires Consul's servers, with a check at each stage. */
    void checkEachStage(StageCheck check) throws Exception {
        check.run("standby", consulServers.getFirst());
        migrate("run");
        check.run("active", praetorServers.getFirst());
        migrate("back");
        check.run("back", consulServers.getFirst());
        migrate("run");
        consulServers.forEach(Machine::leave);
        check.run("retired", praetorServers.getFirst());
    }

    @Override
    public void close() {
        clients.forEach(Machine::close);
        servers().forEach(Machine::close);
    }
}
