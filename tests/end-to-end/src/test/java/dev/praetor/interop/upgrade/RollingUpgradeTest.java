package dev.praetor.interop.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.ReplicaComparison;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.feature.ClusterVersion;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three servers from the previous release one at a time under writes, then downgrades them. Each release
 * reads the other's data directory, log entries and Raft snapshots, as a follower and as a leader. A failed run keeps
 * its logs and data in the temporary directory.
 */
@Tag("slow")
final class RollingUpgradeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String FEATURES = "/v1/praetor/features";

    private static final String RAFT = """
        raft_snapshot_threshold = 10
        raft_snapshot_interval = "500ms"
        performance { raft_multiplier = 3 }
        autopilot { cleanup_dead_servers = false }
        retry_interval = "1s"
        """;

    private static final String ACLS = """
        acl {
          enabled = true
          default_policy = "deny"
          tokens { initial_management = "upgrade-test" default = "upgrade-test" agent = "upgrade-test" }
        }
        """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<Server> servers = new ArrayList<>();
    private final List<String> flags = new ArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private Release previous;
    private TestAgent client;
    private Workload workload;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    @Test
    void losesNoAcknowledgedWriteDuringUpgradeAndDowngrade() {
        Profile.require("upgrade");
        previous = Release.previous(directory);
        Release current = Release.current();
        startCluster();
        Server last = leader();
        List<Server> followers =
                servers.stream().filter(server -> server != last).toList();
        Server first = followers.get(0);
        Server second = followers.get(1);
        Object previousFeatures = json(last.agent().get(FEATURES));

        step("a new follower installs a snapshot from an old leader");
        transferLeadership(last);
        restartBehindSnapshot(first, current);
        assertFeatures(previousFeatures, first.agent(), client);

        step("comparing one new server with two old ones");
        compareReplicas(first, List.of(second, last));

        step("an old follower installs a snapshot from a new leader");
        transferLeadership(first);
        restartBehindSnapshot(second, previous);
        assertFeatures(previousFeatures, first.agent(), client);

        step("writes whose outcome depends on the stored features, under an old leader after a new one");
        transferLeadership(last);
        writeWithReplayRules("old-leader");
        transferLeadership(first);
        writeWithReplayRules("new-leader");
        // Only equal builds are compared, so the old server's result has to survive its upgrade in a snapshot.
        awaitSnapshot(second);

        step("upgrading the other servers");
        restart(second, current);
        assertFeatures(previousFeatures, first.agent(), second.agent(), client);
        compareReplicas(first, followers);
        transferLeadership(last);
        restart(last, current);
        assertFeatures(ClusterVersion.SHARED.names().stream().sorted().toList(), last.agent(), client);
        assertNothingIsLost();
        compareReplicas(first, servers);

        step("downgrading all servers");
        awaitSnapshotOnEveryServer();
        for (Server server : servers) {
            restart(server, previous);
        }
        assertNothingIsLost();
        writeWithReplayRules("downgraded");
        compareReplicas(first, servers);

        step("upgrading all servers again");
        // The state is largest now. A follower never catches up if installing a snapshot takes longer than the
        // interval.
        flags.add("-hcl=raft_snapshot_interval = \"5s\"");
        flags.add("-hcl=agentless { agent_api = true }");
        for (Server server : servers) {
            restart(server, current);
        }
        assertKeyExpires();
        assertClusterOwnsRegistration();
        eventually("the upgrade to be finished")
                .until(() -> client.put("/v1/praetor/finish-upgrade", "").statusCode() == 200);
        transferLeadership(second);
        assertNothingIsLost();
        compareReplicas(first, servers);
    }

    /** Servers of different releases cannot be compared, which must not count as a difference. */
    private void compareReplicas(Server upgraded, List<Server> agreeing) {
        ReplicaComparison.requireAgreement(
                () -> {
                    // An old leader does not know the request.
                    transferLeadership(upgraded);
                    return client.put(ReplicaComparison.PATH, "").body();
                },
                agreeing.stream().map(Server::toString).toList());
        servers.forEach(server -> ReplicaComparison.requireNoRepair(directory.resolve(server.toString())));
    }

    /** Uses the rules that depend on the stored features. */
    private void writeWithReplayRules(String name) {
        String session =
                put("/v1/session/create", "{\"NodeChecks\": []}").replaceAll("(?s).*\"([0-9a-f-]{36})\".*", "$1");
        put("/v1/kv/rules/" + name + "?acquire=" + session.toUpperCase(Locale.ROOT), "");
        put("/v1/kv/rules/ttl?ttl=1h", "");
        put("/v1/kv/rules/ttl", "");
        put("/v1/config", """
            {"Kind": "service-resolver", "Name": "%s", "DefaultSubset": "v1", "Subsets": {"v1": {}},
             "Failover": {"*": {"Targets": [{"Peer": "east"}]}}}
            """.formatted(name));
        assertThat(client.get("/v1/kv/rules/" + name).body()).contains(session.toUpperCase(Locale.ROOT));
    }

    private String put(String path, String body) {
        return eventually("a write to " + path)
                .until(() -> client.put(path, body), response -> response.statusCode() == 200)
                .body();
    }

    private static HttpResponse<String> register(TestAgent server) {
        return server.put("/v1/agent/service/register", "{\"Name\":\"leased\",\"Check\":{\"TTL\":\"1h\"}}");
    }

    private void assertClusterOwnsRegistration() {
        eventually("a registration")
                .until(() -> register(servers.getFirst().agent()).statusCode() == 200);
        eventually("a heartbeat on another server")
                .until(() -> servers.getLast()
                                .agent()
                                .put("/v1/agent/check/pass/service:leased", "")
                                .statusCode()
                        == 200);
        eventually("a passing instance")
                .until(() ->
                        client.get("/v1/health/service/leased?passing").body().contains("\"agentless\""));
    }

    private void assertKeyExpires() {
        eventually("a write with ttl")
                .until(() -> client.put("/v1/kv/expiring?ttl=1s", "v").statusCode() == 200);
        eventually("the key to expire")
                .until(() -> client.get("/v1/kv/expiring").statusCode() == 404);
    }

    /** Starts three old servers and a new client agent. */
    private void startCluster() {
        step("starting three servers of " + previous.name() + " in " + directory);
        flags.add("-hcl=" + RAFT + ACLS);
        for (String name : List.of("s1", "s2", "s3")) {
            Server server = new Server(name, directory);
            servers.add(server);
            resources.add(server);
            flags.add("-retry-join=" + server.lanAddress());
        }
        servers.forEach(server -> server.start(previous, flags));
        List<String> clientFlags = new ArrayList<>(flags);
        clientFlags.addAll(List.of("-node=client", "-data-dir=" + directory.resolve("client")));
        client = TestAgent.launch(Release.current().executable(), directory, clientFlags);
        resources.add(client);
        awaitHealthy();

        List<Supplier<TestAgent>> agents = new ArrayList<>(List.of(() -> client));
        servers.forEach(server -> agents.add(server::agent));
        workload = new Workload(EnumSet.allOf(WriteKind.class), agents);
        resources.add(workload);
        awaitWrites();
    }

    private void restart(Server server, Release release) {
        server.agent().terminate();
        start(server, release);
    }

    /** Keeps a follower down until the leader has compacted the log entries that it needs. */
    private void restartBehindSnapshot(Server follower, Release release) {
        follower.agent().terminate();
        // A snapshot removes the entries up to the previous one, and compaction finishes in the background.
        for (int snapshots = 0; snapshots < 3; snapshots++) {
            awaitSnapshot(leader());
        }
        start(follower, release);
        eventually("the snapshot on " + follower)
                .until(() -> follower.agent().log().contains("Installed remote snapshot"));
    }

    private void start(Server server, Release release) {
        step("starting " + server + " with " + release.name());
        server.start(release, flags);
        awaitHealthy();
        awaitWrites();
    }

    private void awaitSnapshotOnEveryServer() {
        servers.forEach(RollingUpgradeTest::awaitSnapshot);
    }

    private static void awaitSnapshot(Server server) {
        long index = server.raftStat("last_log_index");
        eventually("a snapshot on " + server).until(() -> server.raftStat("last_snapshot_index") > index);
    }

    private void awaitHealthy() {
        for (Server server : servers) {
            server.agent().awaitLeader();
        }
        eventually("three healthy voters").untilAsserted(() -> {
            HttpResponse<String> health = servers.getFirst().agent().get("/v1/operator/autopilot/health");
            assertThat(health.statusCode()).as(health.body()).isEqualTo(200);
            assertThat(health.body()).contains("\"FailureTolerance\":1");
        });
    }

    private void awaitWrites() {
        List<TestAgent> agents = new ArrayList<>(List.of(client));
        servers.forEach(server -> agents.add(server.agent()));
        workload.awaitEveryKind(agents);
    }

    private Server leader() {
        return eventually("a leader")
                .until(() -> servers.stream().filter(Server::isLeader).toList(), leaders -> leaders.size() == 1)
                .getFirst();
    }

    private void transferLeadership(Server target) {
        eventually(target + " to lead").until(() -> {
            if (!target.isLeader()) {
                target.agent().post("/v1/operator/raft/transfer-leader?id=" + target.id(), "");
            }
            return target.isLeader();
        });
    }

    private void assertNothingIsLost() {
        for (Server server : servers) {
            step(server + " has all " + workload.assertNothingIsLost(server) + " acknowledged writes");
        }
    }

    private static void assertFeatures(@Nullable Object expected, TestAgent... agents) {
        for (TestAgent agent : agents) {
            for (String query : List.of("", "?dc=dc1", "?stale")) {
                // Retries only errors, such as those of a client agent that still uses a stopped server.
                HttpResponse<String> response = eventually("the feature list")
                        .until(() -> agent.get(FEATURES + query), listed -> listed.statusCode() == 200);
                assertThat(json(response)).isEqualTo(expected);
            }
        }
    }

    private static @Nullable Object json(HttpResponse<String> response) {
        return JsonTree.parse(response.body().getBytes(StandardCharsets.UTF_8));
    }

    private static ConditionFactory eventually(String description) {
        return await(description).atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(200));
    }

    private static void step(String description) {
        System.err.println("upgrade: " + description);
    }
}
