package dev.praetor.cli.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.DebugConfig;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import dev.praetor.model.config.ConfigEntrySnapshotFormat;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.snapshot.SnapshotMetaBuilder;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MigrateCheckCommandTest {
    private final FakeAgent agent = new FakeAgent();

    @BeforeEach
    void describeAHealthyDatacenter() throws IOException {
        agent.respond("GET /v1/agent/self", "{\"Config\": {\"Datacenter\": \"dc1\", \"Server\": true}}")
                .respond("GET /v1/agent/members", """
                    [{"Name": "c1", "Status": 1, "Tags": {"role": "consul", "id": "1", "build": "1.21.4:59b8b905"}}]
                    """)
                .respond("GET /v1/operator/raft/configuration", """
                    {"Servers": [{"ID": "1", "Node": "c1", "Leader": true, "Voter": true}]}
                    """)
                .respond("GET /v1/connect/ca/configuration", "{\"Provider\": \"consul\"}");
        for (String path : List.of(
                "internal/federation-states",
                "config/mesh",
                "session/list",
                "config/service-intentions",
                "peerings",
                "health/node/c1",
                "catalog/nodes",
                "internal/ui/services")) {
            agent.respond("GET /v1/" + path, "[]");
        }
        agent.respond("GET /v1/catalog/node-services/c1", """
            {"Services": [{"ID": "consul", "Service": "consul"}]}
            """);
        serveSnapshot("80");
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    private void serveSnapshot(String hex) throws IOException {
        byte[] state = HexFormat.of().parseHex(hex);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        ArchiveWriter.write(
                new SnapshotMetaBuilder().size(state.length).build(), out -> out.write(state), Instant.EPOCH, archive);
        agent.respond("GET /v1/snapshot", 200, archive.toByteArray());
    }

    private String check(int exitCode, String... flags) {
        CommandResult result = agent.run(
                Stream.concat(Stream.of("migrate", "check"), Stream.of(flags)).toArray(String[]::new));
        assertThat(result.code()).as(result.toString()).isEqualTo(exitCode);
        assertThat(agent.requests()).allMatch(request -> request.startsWith("GET "));
        return result.out() + result.error();
    }

    @Test
    void passesAHealthyDatacenter() {
        assertThat(check(0)).contains("ok    snapshot      Praetor can load the snapshot, which holds 0.0 MiB");
        assertThat(check(0, "-format=json")).contains("\"ID\": \"servers\"", "\"Level\": \"ok\"");
    }

    @Test
    void passesWithoutMeshAndPeering() {
        agent.respond("GET /v1/connect/ca/configuration", 500, "rpc error making call: " + CaErrors.DISABLED)
                .respond(
                        "GET /v1/peerings",
                        500,
                        "rpc error: code = FailedPrecondition desc = " + PeeringErrors.DISABLED);

        assertThat(check(0)).contains("no CA");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        connect/ca/configuration | {"Provider": "aws-pca"} | 2 | fail +ca .*aws-pca
        config/mesh | [{"Peering": {"PeerThroughMeshGateways": true}}] | 2 | fail +topology .*PeerThroughMeshGateways
        agent/self | {"Config": {"Datacenter": "dc2", "PrimaryDatacenter": "dc1"}, "DebugConfig": {"AutoEncryptTLS": true}} | 2 | fail +topology .*auto_encrypt
        internal/federation-states | [{"MeshGateways": [{"Service": {"Meta": {"consul-wan-federation": "1"}}}]}] | 2 | fail +federation
        snapshot | not gzip data | 2 | fail +snapshot
        catalog/node-services/c1 | {"Services": [{"ID": "n1", "Service": "nomad"}]} | 1 | warn +services .*c1 .service nomad.
        health/node/c1 | [{"CheckID": "serfHealth"}, {"CheckID": "disk"}] | 1 | warn +services .*c1 .check disk.
        catalog/nodes | [{"Node": "c1", "Locality": {"Region": "a"}}, {"Node": "db", "Locality": {"Region": "a"}}, {"Node": "x"}] | 1 | warn +locality .*: db\\n
        session/list | [{"Node": "c1"}] | 1 | warn +sessions .* c1
        config/service-intentions | [{"Name": "a", "JWT": {}}, {"Name": "b"}] | 1 | warn +mesh .* a require
        config/service-intentions | [{"Name": "a", "Sources": [{"Permissions": [{"JWT": {}}]}]}] | 1 | warn +mesh
        agent/self | {"Config": {"Datacenter": "dc2", "PrimaryDatacenter": "dc1"}} | 1 | warn +mesh .*secondary
        peerings | [{"Name": "a", "PeerServerAddresses": ["x"]}, {"Name": "b"}] | 1 | warn +addresses .*: b
        internal/ui/services | [{"Kind": "connect-proxy", "Nodes": ["c1", "pod"]}] | 1 | warn +addresses .*on pod dial
        """)
    void reportsEachProblem(String path, String response, int exitCode, String finding) {
        agent.respond("GET /v1/" + path, response);

        assertThat(check(exitCode)).containsPattern(finding);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        aws     | "role_arn": "r"                                             | role_arn
        aws     | "role_arn": "r", "access_key": "a", "secret_key": "hush"    | role_arn
        aws     | "filename": "/keys", "profile": "p"                         | filename, profile
        aws     | "profile": "p", "access_key": "a", "secret_key": "hush"     |
        aws     | "role_arn": "r", "web_identity_token_file": "/token"        |
        aws     | "role_arn": "r", "iam_http_request_method": "POST"          |
        aws     | "role": "consul"                                            |
        approle | "profile": "p"                                              |
        """)
    void warnsIfVaultsAwsLoginMaySignAsAnotherIdentity(String type, String params, String named) {
        agent.respond("GET /v1/connect/ca/configuration", """
            {"Provider": "vault", "Config": {"AuthMethod": {"Type": "%s", "Params": {%s}}}}
            """.formatted(type, params));

        assertThat(check(named == null ? 0 : 1))
                .containsPattern(
                        named == null ? "ok +ca .*vault" : "warn +ca +Vault's AWS login sets " + named + ", so")
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agent/members",
                "operator/raft/configuration",
                "snapshot",
                "connect/ca/configuration",
                "internal/federation-states"
            })
    void failsIfARequiredCheckCannotRun(String path) {
        agent.respond("GET /v1/" + path, 500, "No cluster leader");

        assertThat(check(2)).contains("No cluster leader");
    }

    @Test
    void failsIfAclsHideMembers() {
        agent.withHeader("X-Consul-Results-Filtered-By-ACLs", "true");

        assertThat(check(2)).contains("management token");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "EnvoyExtensions": [{"Name": "builtin/lua", "Arguments": {"Script": "x", "Listener": "s3cret"}}] | 2 | fail
        "UpstreamConfig": {"Defaults": {"EnvoyClusterJSON": "{"}} | 1 | warn
        """)
    void namesAnEntryThatProxiesCannotUse(String field, int exitCode, String level) throws IOException, HclException {
        String json = "{\"Kind\": \"service-defaults\", \"Name\": \"web\", " + field + "}";
        MsgpackWriter record = new MsgpackWriter();
        ConfigEntrySnapshotFormat.write(
                EntryReader.read(Hcl.parseData(json.getBytes(StandardCharsets.UTF_8), new ArrayList<>())), record);
        serveSnapshot("8016" + HexFormat.of().formatHex(record.toByteArray()));

        assertThat(check(exitCode))
                .containsPattern(level + " +objects .*service-defaults \"web\"")
                .containsPattern("ok +quota .*-Xmx")
                .doesNotContain("s3cret");
    }

    @Test
    void failsForARecordThatPraetorCannotLoad() throws IOException {
        serveSnapshot("804080");

        assertThat(check(2)).containsPattern("fail +snapshot .*Enterprise log entry");
    }

    @Test
    void failsForAFieldThatPraetorWouldLose() throws IOException {
        serveSnapshot("80" + "0281a34e657701");

        assertThat(check(2)).containsPattern("fail +snapshot .*field New of KVS");
    }

    @Test
    void comparesTheConfigurationWithTheServers(@TempDir Path directory) throws IOException, ConfigException {
        String base = "server = true bind_addr = \"127.0.0.1\" data_dir = \"" + directory + "\"";
        Files.writeString(directory.resolve("a.hcl"), base + " acl { enabled = true default_policy = \"deny\" }");
        String debug = new String(DebugConfig.of(ConsulSettingsTest.load(directory), ""), StandardCharsets.UTF_8);
        agent.respond(
                "GET /v1/agent/self",
                "{\"Config\": {\"NodeName\": \"c1\", \"Server\": true}, \"DebugConfig\": " + debug + "}");
        assertThat(check(0, "-config-dir=" + directory)).contains("The settings match those of c1");

        Files.writeString(directory.resolve("a.hcl"), base + " acl { enabled = true }");
        assertThat(check(2, "-config-dir=" + directory))
                .contains("fail  settings", "acl.default_policy is \"deny\" on c1, but \"allow\" on the new servers");
    }

    @Test
    void validatesTheConfiguration(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("a.hcl"), "bind_addr = \"127.0.0.1\" data_dir = \"" + directory + "\"");
        assertThat(check(1, "-config-dir=" + directory)).contains("ok    config", "is not a Consul server");

        Files.writeString(directory.resolve("b.hcl"), "bogus = 1");
        assertThat(check(2, "-config-dir=" + directory)).contains("fail  config", "bogus");
    }
}
