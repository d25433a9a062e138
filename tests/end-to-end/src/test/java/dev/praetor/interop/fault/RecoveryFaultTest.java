package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.OfflineCommands;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers from lost quorum, and lets the lost servers return together. */
@Tag("slow")
@Tag("soak")
final class RecoveryFaultTest {
    private static final String ROOT = "6f1e7a52-3a0e-4d0c-9d55-0f2b1c7e8a11";
    private static final String RECOVER = "/v1/praetor/recover?token=" + ROOT;
    private static final String ACL =
            "-hcl=acl { enabled = true, default_policy = \"allow\", tokens { initial_management = \"" + ROOT + "\" } }";
    private static final String RETIRED = "empty its data directory";

    @TempDir
    private Path directory;

    /** Three of five servers are killed, and then two of three are frozen. */
    @Test
    void lostServersNeverFormASecondCluster() throws IOException {
        Profile.require("fault");
        // Everyone joins s3, so that the lost servers can find each other without the survivors.
        try (Cluster cluster = Cluster.start(
                Layout.of(5, false, 0, false),
                directory,
                (_, addresses) ->
                        List.of("-bootstrap-expect=5", "-retry-join=" + addresses.get(2), "-retry-interval=1s", ACL))) {
            Operator operator = new Operator(cluster);
            List<ServerProcess> survivors = cluster.servers().subList(0, 2);
            List<ServerProcess> lost = cluster.servers().subList(2, 5);
            ServerProcess first = survivors.getFirst();
            assertThat(operator.put(first, "/v1/kv/before", "kept").ok()).isTrue();
            operator.awaitApplied(first);

            lost.get(0).kill();
            lost.get(1).kill();
            assertThat(operator.get(first, RECOVER).status()).isEqualTo(409);
            assertThat(operator.put(first, RECOVER, "{}").body()).contains("3 of 5 voters respond");
            lost.get(2).kill();

            // After a restart without a leader, the token exists only in the part of the log that is not applied.
            first.kill();
            first.start();
            recover(operator, first);
            for (ServerProcess survivor : survivors) {
                Operator.eventually(() -> assertThat(operator.voters(survivor)).containsExactly("s1", "s2"));
                assertThat(operator.get(survivor, "/v1/kv/before?stale&raw").body())
                        .isEqualTo("kept");
            }
            assertThat(survivors.get(1).starts()).isEqualTo(1);
            assertThat(operator.get(first, RECOVER).status()).isEqualTo(409);

            returnTogether(lost);

            ServerProcess replaced = lost.getFirst();
            Files.move(replaced.data(), directory.resolve("old-data"));
            replaced.start();
            Operator.eventually(() -> {
                operator.put(first, "/v1/agent/join/" + replaced.serfAddress(), "");
                assertThat(operator.voters(first)).containsExactly("s1", "s2", "s3");
            });
            Operator.eventually(() ->
                    assertThat(operator.put(replaced, "/v1/kv/after", "").ok()).isTrue());
            assertThat(operator.get(replaced, "/v1/kv/before?stale&raw").body()).isEqualTo("kept");

            cluster.requireEqualReplicas();
            freezeAndResumeAMajority(operator, List.of(first, survivors.get(1), replaced));
        }
    }

    @Test
    void aClientAgentStopsLostServersThatReachNoRecoveredServer() throws IOException {
        Profile.require("fault");
        // The lost servers have only each other in retry_join, and the client does not look for them.
        try (Cluster cluster = Cluster.start(
                Layout.of(4, false, 0, false),
                directory,
                (number, addresses) -> List.of(
                        number == 4 ? "-hcl=server = false" : "-bootstrap-expect=3",
                        "-retry-join=" + addresses.get(number == 4 ? 0 : 1),
                        "-retry-interval=1s"))) {
            Operator operator = new Operator(cluster);
            ServerProcess survivor = cluster.servers().getFirst();
            List<ServerProcess> lost = cluster.servers().subList(1, 3);
            ServerProcess client = cluster.servers().getLast();
            for (ServerProcess server : lost) {
                Operator.eventually(() -> assertThat(server.data().resolve("serf/local.snapshot"))
                        .content()
                        .contains("alive: " + client.name()));
            }
            Map<String, Integer> logged = new HashMap<>();
            for (ServerProcess server : lost) {
                server.kill();
                logged.put(server.name(), server.log().length());
            }
            Operator.eventually(() -> assertThat(operator.put(survivor, "/v1/praetor/recover", lostList(lost))
                            .body())
                    .contains("Snapshot"));
            Operator.eventually(() -> assertThat(client.log()).contains("has been recovered from lost quorum"));
            survivor.kill();
            Operator.eventually(() -> assertThat(client.log()).contains("EventMemberFailed: " + survivor.name()));

            for (ServerProcess server : lost) {
                server.start();
            }
            for (ServerProcess server : lost) {
                Operator.eventually(() -> assertThat(server.log()).contains("will not vote or accept writes"));
            }
            for (ServerProcess server : lost) {
                assertThat(operator.put(server, "/v1/kv/split", "").ok()).isFalse();
                assertThat(server.log().substring(logged.getOrDefault(server.name(), 0)))
                        .doesNotContain("entering leader state");
            }

            // An operator who abandons the recovered cluster can go back to the lost servers.
            Operator.eventually(() -> {
                operator.put(client, "/v1/agent/force-leave/" + survivor.name(), "");
                assertThat(operator.put(lost.getFirst(), "/v1/kv/back", "").ok())
                        .isTrue();
            });
            cluster.requireEqualReplicas(lost);
        }
    }

    /** This happens in a partition: the majority removes the other side, and is then given up for lost. */
    @Test
    void lostServersFindASurvivorThatTheyHadRemoved() throws IOException {
        Profile.require("fault");
        try (Cluster cluster = Cluster.start(
                Layout.of(3, false, 0, false),
                directory,
                (_, addresses) ->
                        List.of("-bootstrap-expect=3", "-retry-join=" + addresses.get(1), "-retry-interval=1s"))) {
            Operator operator = new Operator(cluster);
            ServerProcess survivor = cluster.servers().getFirst();
            List<ServerProcess> lost = cluster.servers().subList(1, 3);
            operator.awaitApplied(survivor);
            survivor.kill();
            for (ServerProcess server : lost) {
                Operator.eventually(() -> {
                    operator.put(server, "/v1/agent/force-leave/" + survivor.name(), "");
                    assertThat(operator.voters(server)).containsExactly("s2", "s3");
                });
            }
            for (ServerProcess server : lost) {
                server.kill();
            }
            survivor.start();
            Operator.eventually(() -> assertThat(operator.put(survivor, "/v1/praetor/recover", lostList(lost))
                            .body())
                    .contains("Snapshot"));

            returnTogether(lost);
        }
    }

    @Test
    void peersJsonBesideAWorkingClusterLeavesTheChoiceToTheOperator() throws IOException {
        Profile.require("fault");
        try (Cluster cluster = Cluster.start(Layout.of(3, false, 0, false), directory)) {
            Operator operator = new Operator(cluster);
            ServerProcess recovered = cluster.servers().getFirst();
            List<ServerProcess> others = cluster.without(recovered);
            ServerProcess second = others.getFirst();
            operator.awaitApplied(recovered);
            recovered.kill();
            write(operator, second, "before");
            startWithPeersFile(recovered, recovered.nodeId());
            write(operator, recovered, "recovered");

            for (ServerProcess server : others) {
                Operator.eventually(() -> assertThat(server.log()).contains("both sides keep their data"));
            }
            write(operator, second, "during");
            Operator.eventually(
                    () -> assertThat(operator.get(second, "/v1/praetor/doctor").body())
                            .contains("histories-conflict", "[s1] has generation 1", "[s2, s3] has generation 0"));
            awaitKeys(operator, second, "before", "during");
            awaitKeys(operator, recovered, "recovered");

            for (ServerProcess server : others) {
                server.kill();
            }
            returnTogether(List.of(second));
            for (ServerProcess server : others) {
                assertThat(server.data().resolve("consensus/repair")).doesNotExist();
                OfflineCommands.repair(server.data(), "-yes").assertSuccess();
                server.start();
            }
            Operator.eventually(() -> assertThat(operator.voters(recovered)).containsExactly("s1", "s2", "s3"));
            awaitKeys(operator, second, "recovered");

            // The new leader needs the vote of a listed server that lacks the file.
            for (ServerProcess server : cluster.servers()) {
                server.kill();
            }
            startWithPeersFile(recovered, recovered.nodeId(), second.nodeId(), "absent");
            second.start();
            write(operator, second, "second");
            awaitKeys(operator, second, "recovered", "second");
            assertThat(second.log()).contains("generation=2");
        }
    }

    private static void startWithPeersFile(ServerProcess server, String... ids) throws IOException {
        List<String> peers = new ArrayList<>();
        for (String id : ids) {
            peers.add("{\"id\": \"" + id + "\", \"address\": \"127.0.0.1:" + (8300 + peers.size()) + "\"}");
        }
        Files.writeString(server.data().resolve("raft/peers.json"), peers.toString());
        server.start();
    }

    private static void write(Operator operator, ServerProcess server, String key) {
        Operator.eventually(() ->
                assertThat(operator.put(server, "/v1/kv/side/" + key, "").ok()).isTrue());
    }

    private static void awaitKeys(Operator operator, ServerProcess server, String... keys) {
        Operator.eventually(
                () -> assertThat(operator.get(server, "/v1/kv/side/?keys&stale").body())
                        .isEqualToIgnoringWhitespace("[\"side/" + String.join("\",\"side/", keys) + "\"]"));
    }

    private static String lostList(List<ServerProcess> lost) throws IOException {
        List<String> ids = new ArrayList<>();
        for (ServerProcess server : lost) {
            ids.add("\"" + server.nodeId() + "\"");
        }
        return "{\"Lost\": " + ids + "}";
    }

    private static void recover(Operator operator, ServerProcess server) throws IOException {
        Operator.eventually(() -> assertThat(Operator.objects(operator.get(server, RECOVER), "Survivors"))
                .hasSize(2));
        assertThat(operator.get(server, "/v1/praetor/recover?token=unknown").status())
                .isEqualTo(403);
        assertThat(operator.get(server, "/v1/praetor/doctor?token=" + ROOT).body())
                .contains("There is no leader: quorum is lost");
        List<Map<?, ?>> lost = Operator.objects(operator.get(server, RECOVER), "Lost");
        assertThat(lost).map(each -> String.valueOf(each.get("Node"))).containsExactlyInAnyOrder("s3", "s4", "s5");
        List<String> ids =
                lost.stream().map(each -> "\"" + each.get("ID") + "\"").toList();
        assertThat(operator.put(server, RECOVER, "{\"Lost\": " + ids.subList(0, 2) + "}")
                        .status())
                .isEqualTo(409);

        HttpResponse result = operator.put(server, RECOVER, "{\"Lost\": " + ids + "}");

        Matcher snapshot = Pattern.compile("\"Snapshot\": ?\"([^\"]+)\"").matcher(result.body());
        assertThat(snapshot.find()).as(result.body()).isTrue();
        assertThat(Path.of(snapshot.group(1))).isNotEmptyFile();
    }

    private static void freezeAndResumeAMajority(Operator operator, List<ServerProcess> voters) throws IOException {
        ServerProcess survivor =
                operator.cluster().follower(new SplittableRandom(Seed.VALUE)).orElseThrow();
        List<ServerProcess> frozen =
                voters.stream().filter(server -> !server.equals(survivor)).toList();
        Map<String, Integer> logged = new HashMap<>();
        for (ServerProcess server : frozen) {
            server.pause();
            logged.put(server.name(), server.log().length());
        }
        assertThat(operator.put(survivor, RECOVER, lostList(frozen)).body()).contains("Snapshot");

        for (ServerProcess server : frozen) {
            server.resume();
        }
        assertRetired(frozen, logged);
        assertThat(operator.put(survivor, "/v1/kv/last", "").ok()).isTrue();
    }

    private static void returnTogether(List<ServerProcess> lost) throws IOException {
        Map<String, Integer> logged = new HashMap<>();
        for (ServerProcess server : lost) {
            logged.put(server.name(), server.log().length());
            Files.deleteIfExists(server.data().resolve("serf/local.snapshot"));
            server.start();
        }
        assertRetired(lost, logged);
    }

    /** Checks that the servers exit, and that none became the leader since its log had the given length. */
    private static void assertRetired(List<ServerProcess> lost, Map<String, Integer> logged) throws IOException {
        for (ServerProcess server : lost) {
            assertThat(server.awaitExit()).isNotZero();
            assertThat(server.log().substring(logged.getOrDefault(server.name(), 0)))
                    .contains(RETIRED)
                    .doesNotContain("entering leader state");
        }
    }
}
