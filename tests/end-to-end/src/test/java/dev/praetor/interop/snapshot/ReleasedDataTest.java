package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.OfflineCommands;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.feature.ClusterVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that data from every release still loads: the data directories of a server and of a client agent, and a
 * snapshot. Each fixture also holds the last responses of that release. From 0.2.0 on, they have ACLs; from 0.3.0,
 * history, key TTLs, a CA and peerings; from 0.4.0, services without agents. The {@code -init} fixtures have their files
 * from {@code init} and {@code join}. From 0.5.0 on, their client agent does not gossip.
 */
@Tag("slow")
final class ReleasedDataTest {

    @TempDir
    private Path directory;

    private void unpack(String fixture) throws IOException {
        try (InputStream file = ReleasedDataTest.class.getResourceAsStream("/released/" + fixture + ".zip");
                ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.write(target, zip.readAllBytes());
                }
            }
        }
    }

    private Map<String, @Nullable Object> responses() throws IOException {
        return Snapshots.map(Snapshots.json(Files.readAllBytes(directory.resolve("answers.json"))));
    }

    private static @Nullable Object read(TestAgent agent, String path) {
        return Snapshots.json(Snapshots.get(agent.url(), path).body());
    }

    /** From 0.3.0 on, the fixtures have two keys with the longest TTL, which is a year. */
    private static boolean leasesHaveExpired() {
        return Instant.now().isAfter(Instant.parse("2027-12-28T09:00:00Z"));
    }

    private static @Nullable Object withoutExpiredKeys(@Nullable Object response) {
        return leasesHaveExpired() && response instanceof List<?> rows
                ? rows.stream()
                        .filter(row -> !row.toString().contains("/lease"))
                        .toList()
                : response;
    }

    private List<String> flags(String role, Map<String, @Nullable Object> responses) {
        List<String> flags = new ArrayList<>(List.of("-node=" + role + "-one", "-data-dir=" + directory.resolve(role)));
        if (role.equals("server")) {
            // By default a server refuses to start when it last ran more than a week ago.
            flags.addAll(List.of("-server", "-bootstrap", "-hcl=server_rejoin_age_max = \"876000h\""));
        }
        if (role.equals("server") && responses.containsKey("acl")) {
            Object token = Snapshots.map(Snapshots.map(responses.get("acl")).get("tokens"))
                    .get("default");
            flags.add(
                    "-hcl=acl { enabled = true, default_policy = \"deny\", tokens { agent = \"%s\", default = \"%s\" } }"
                            .formatted(token, token));
        }
        if (responses.containsKey("config")) {
            flags.add("-hcl=history { max_age = \"876000h\" }");
        }
        if (role.equals("server") && String.valueOf(responses.get("config")).contains("agentless")) {
            flags.add(
                    "-hcl=agentless { agent_api = true, check_cidrs = [\"127.0.0.0/8\"], default_lease = \"87600h\" }");
        }
        return flags;
    }

    private void restoreSnapshot(TestAgent server) throws IOException {
        Snapshots.Response restored =
                Snapshots.restore(server.url(), Files.readAllBytes(directory.resolve("archive.snap")));
        assertThat(restored.status()).as(restored.text()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0"})
    void serverKeepsItsDataAndRestoresTheSnapshot(String release) throws IOException {
        unpack(release);
        Map<String, @Nullable Object> responses = responses();
        Path exported = directory.resolve("exported.snap");
        OfflineCommands.export(directory.resolve("server"), exported).assertSuccess();
        try (TestAgent server = TestAgent.start(directory, flags("server", responses))) {
            Snapshots.map(responses.get("reads")).forEach((path, response) -> {
                // The server has a new address and sends new coordinates.
                if (!path.equals("/v1/catalog/nodes") && !path.equals("/v1/coordinate/nodes")) {
                    assertThat(withoutExpiredKeys(read(server, path))).as(path).isEqualTo(withoutExpiredKeys(response));
                }
            });

            if (release.equals("0.3.0") && !leasesHaveExpired()) {
                assertThat(server.get("/v1/kv/after/lease").headers().firstValue("X-Praetor-Expires"))
                        .contains("2027-12-28T09:49:12.454Z");
            }
            Object keys = withoutExpiredKeys(read(server, "/v1/kv/?recurse"));

            restoreSnapshot(server);

            assertThat(String.valueOf(read(server, "/v1/kv/?keys")))
                    .contains("before/big", "before/n/099")
                    .doesNotContain("after/");
            if (responses.containsKey("secrets")) {
                Map<String, @Nullable Object> secrets = Snapshots.map(responses.get("secrets"));
                assertThat(server.get("/v1/acl/token/self?token=" + secrets.get("before"))
                                .statusCode())
                        .isEqualTo(200);
                assertThat(server.get("/v1/acl/token/self?token=" + secrets.get("after"))
                                .statusCode())
                        .isEqualTo(403);
                for (String path : List.of("/v1/acl/policies", "/v1/acl/roles", "/v1/acl/auth-methods", "/v1/query")) {
                    assertThat(server.get(path).body())
                            .as(path)
                            .contains("\"before\"")
                            .doesNotContain("\"after\"");
                }
            }

            assertThat(Snapshots.restore(server.url(), Files.readAllBytes(exported))
                            .status())
                    .isEqualTo(200);
            Object restored = withoutExpiredKeys(read(server, "/v1/kv/?recurse"));
            assertThat(restored).isEqualTo(renumbered(keys, server));
            assertThat(server.get("/v1/praetor/features?used").body())
                    .contains(ClusterVersion.SHARED.names().stream()
                            .map(name -> '"' + name + '"')
                            .toList())
                    .contains("\"ClusterVersion\":4");
        }
    }

    /** Returns the keys with the current index of the key/value store, which must be above their own. */
    private static List<?> renumbered(@Nullable Object keys, TestAgent server) {
        String index = server.get("/v1/kv/?keys")
                .headers()
                .firstValue("X-Consul-Index")
                .orElseThrow();
        return ((List<?>) keys)
                .stream()
                        .map(key -> {
                            Map<String, @Nullable Object> row = new LinkedHashMap<>(Snapshots.map(key));
                            Object before = row.put("ModifyIndex", new JsonNumber(index));
                            assertThat(Long.parseLong(String.valueOf(before))).isLessThan(Long.parseLong(index));
                            return row;
                        })
                        .toList();
    }

    /** The cluster of 0.1.0 has no feature at all. */
    @Test
    void leaderRaisesVersion1ToThatOfThePreviousRelease() throws IOException {
        unpack("0.1.0");
        try (TestAgent server = TestAgent.start(directory, flags("server", responses()))) {
            server.put("/v1/agent/service/register", "{\"Name\": \"edge\"}");
            String report = """
                {"ServiceID": "edge", "Prefix": "edge/", "Index": 1, "Status": "applied", "Candidate": "none"}
                """;
            assertThat(server.put("/v1/praetor/config-reports", report).body()).isEqualTo("true");
            String reports =
                    server.get("/v1/praetor/config-reports?prefix=edge/").body();
            String offer = "{\"Set\": [{\"Key\": \"edge/new\"}], \"Canaries\": [{%s, \"ServiceID\": \"edge\"}]}"
                    .formatted(reports.replaceAll("(?s).*(\"Node\":[^,]*).*", "$1"));
            String candidate = "/v1/praetor/candidates?id=00000000-0000-4000-8000-000000000001&prefix=edge/";
            assertThat(server.put(candidate, offer).body()).contains("active");
            assertThat(server.get("/v1/praetor/history?kind=trial").body()).contains("edge/new");
            assertThat(usedFeatures(server)).contains("Cluster version: 4", "of these features: 0.9.0");

            assertThat(server.put("/v1/praetor/finish-upgrade", "").body()).isEqualTo("true");
            assertThat(server.put("/v1/praetor/finish-upgrade", "").body()).isEqualTo("false");
            assertThat(usedFeatures(server)).contains("Cluster version: 5", "of these features: 0.10.0");
        }
    }

    private String usedFeatures(TestAgent server) {
        return ExternalProgram.run(directory, server.environment(), Executable.path(), "operator", "feature", "used");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0"})
    void clientAgentKeepsItsServices(String release) throws IOException {
        unpack(release);
        Map<String, @Nullable Object> responses = responses();
        try (TestAgent client = TestAgent.launch(Executable.path(), directory, flags("client", responses))) {
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptionsMatching(starting ->
                            starting instanceof UncheckedIOException || starting instanceof IllegalStateException)
                    .untilAsserted(
                            () -> assertThat(read(client, "/v1/agent/services")).isEqualTo(responses.get("services")));
            assertThat(Snapshots.map(read(client, "/v1/agent/checks")).keySet())
                    .isEqualTo(Snapshots.map(responses.get("checks")).keySet());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0"})
    void clusterFromInitKeepsItsIdentityAndMembers(String release) throws IOException {
        unpack(release + "-init");
        String token = "?token="
                + Files.readString(directory.resolve("s1/management.token")).strip();
        try (TestAgent server = startEnrolled("s1", "server_rejoin_age_max = \"876000h\"")) {
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    server.put("/v1/kv/after" + token, "").statusCode())
                            .as(server::log)
                            .isEqualTo(200));
            assertThat(server.put("/v1/kv/anonymous", "").statusCode()).isEqualTo(403);
            assertThat(server.get("/v1/catalog/nodes" + token).body()).contains("\"Node\":\"c1\"");

            // A server renews its expired certificate, but a client agent would have to join again.
            if (Instant.now().isBefore(Instant.parse("2027-03-29T00:00:00Z"))) {
                moveServer(server);
                try (TestAgent client = startEnrolled("c1", "retry_interval = \"1s\"")) {
                    await().ignoreExceptions()
                            .untilAsserted(() -> assertThat(
                                            client.get("/v1/kv/after" + token).statusCode())
                                    .as(client::log)
                                    .isEqualTo(200));
                }
            }
        }
    }

    /** Replaces the default ports in the client agent's files, where another program may be listening. */
    private void moveServer(TestAgent server) throws IOException {
        String rpcAddress = String.valueOf(read(server, "/v1/status/leader"));
        try (Stream<Path> files = Files.walk(directory.resolve("c1"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(
                        file,
                        Files.readString(file)
                                .replace("127.0.0.1:8300", rpcAddress)
                                .replace("127.0.0.1:8301", server.lanAddress()));
            }
        }
    }

    /** The fixture's files name the directory that they were created in, and the default ports. */
    private TestAgent startEnrolled(String node, String settings) throws IOException {
        Path config = directory.resolve(node + "/cluster.json");
        Files.writeString(config, Files.readString(config).replace("/srv/", directory + "/"));
        String ports = "ports { https = %d, grpc = -1, grpc_tls = -1 }"
                .formatted(Ports.free(1).getFirst());
        List<String> flags =
                List.of("-config-file=" + config, "-hcl=" + ports, "-hcl=" + settings, "-client=127.0.0.1");
        return TestAgent.launch(Executable.path(), directory, flags);
    }

    /**
     * Release 0.2.0 wrote this log: a key, the templates {@code good-} and {@code large-} (above today's limit,
     * and in the snapshot too), then three templates that it could not apply (an endless loop, a stack overflow, 3 GB
     * of output), and another key.
     */
    @Test
    void serverStartsWithTemplatesThatStoppedTheirRelease() throws IOException {
        unpack("0.2.0-bad-templates");
        try (TestAgent server = TestAgent.start(directory, flags("server", Map.of()))) {
            assertThat(read(server, "/v1/kv/?keys")).isEqualTo(List.of("after", "before"));
            assertThat(server.get("/v1/query/good-db/execute").body()).contains("\"Service\":\"db\"");
            assertThat(server.get("/v1/query/loop-db/execute").statusCode()).isEqualTo(404);
            assertThat(server.get("/v1/query/stack-db/execute").body()).contains("too many capturing groups");
            assertThat(server.delete("/v1/query/stack-").statusCode()).isEqualTo(200);

            restoreSnapshot(server);

            assertThat(server.get("/v1/query/good-db/execute").statusCode()).isEqualTo(200);
            assertThat(server.get("/v1/query/large-db/execute").body()).contains("Template is too large");
        }
    }
}
