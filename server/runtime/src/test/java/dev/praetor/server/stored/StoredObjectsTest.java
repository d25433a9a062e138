package dev.praetor.server.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.praetor.base.Bytes;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.Condition;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.Status;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntryBuilder;
import dev.praetor.model.config.gateway.BoundAPIGatewayListener;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.server.ca.CaClient;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.peering.PeeringTables;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.table.Transaction;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredObjectsTest {
    private static final String OK = "ok: Praetor can use every stored object";

    private final Transaction tables =
            new Transaction(StateModules.SCHEMA.emptyState().tables());
    private StoredObjects.Host host = new StoredObjects.Host(ConnectSettings.DEFAULT, true);
    private int ids;

    private StateSnapshot state() {
        return StateSnapshot.of(1, 0, 0, tables.freeze());
    }

    private ByteArrayInputStream stream() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(state(), out);
        return new ByteArrayInputStream(out.toByteArray());
    }

    /** Checks the state twice and its snapshot once, which must all agree. */
    private String report() throws IOException {
        StoredObjects objects = new StoredObjects(host, ProxySettingsValidator.NONE);
        List<Finding> findings = objects.check(state()).findings();
        assertThat(objects.check(state()).findings()).isEqualTo(findings);
        assertThat(new StoredObjects(host, ProxySettingsValidator.NONE)
                        .scan(stream())
                        .problems()
                        .findings())
                .isEqualTo(findings);
        return findings.stream()
                .map(each -> each.level() + ": " + each.message())
                .collect(Collectors.joining("\n"));
    }

    private String id() {
        return new UUID(7, ++ids).toString();
    }

    private void policy(String name, String rules) {
        tables.put(
                AclTables.POLICIES,
                new ACLPolicyBuilder().id(id()).name(name).rules(rules).build());
    }

    private static ConfigEntry parse(String json) {
        try {
            return EntryReader.read(
                    Hcl.parseData(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), new ArrayList<>()));
        } catch (HclException invalid) {
            throw new AssertionError(invalid);
        }
    }

    private void entry(String json) {
        tables.put(ConfigTables.ENTRIES, parse(json));
    }

    @Test
    void blocksOnlyOnPoliciesThatConsulCanRead() throws IOException {
        policy("repeats", "operator = \"read\" operator = \"write\"");
        assertThat(report()).isEqualTo(OK);

        policy("broken", "mesh = \"maybe\"");
        policy("upper", "key \"a\" { policy = \"WRITE\" }");
        policy("deep", "x {".repeat(201) + "}".repeat(201));
        assertThat(report().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("fail").contains("\"deep\"", "200 levels"),
                        line -> assertThat(line).startsWith("warn").contains("\"broken\"", "\"upper\""));
    }

    @Test
    void listsOnlyAFewObjectsOnOneLineOfAscii() throws IOException {
        for (int number = 0; number < 1_500; number++) {
            policy("pé\n" + number, "mesh = \"é" + "x".repeat(1_000) + "\"");
        }
        assertThat(report()).endsWith("and 1493 more").hasSizeLessThan(3_000).matches("[ -~]+");
    }

    @Test
    void namesATokenWithAnUnknownTemplateWithoutItsSecret() throws IOException {
        String accessor = id();
        String secret = id();
        tables.put(
                AclTables.TOKENS,
                new ACLTokenBuilder()
                        .accessorId(accessor)
                        .secretId(secret)
                        .templatedPolicies(List.of(
                                new ACLTemplatedPolicy("", "builtin/dns", null, null),
                                new ACLTemplatedPolicy("", "builtin/new", null, null)))
                        .build());
        assertThat(report())
                .startsWith("fail")
                .contains(accessor, "builtin/new")
                .doesNotContain(secret, "dns");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        value.a == x                  | ${value.a}-web              | ok
        value.a == x                  | ${value.unmapped}           | ok
        value.a == x                  | ${value.a == "x" ? "a" : 1} | fail
        value.a == x                  | web-${1}                    | fail
        value.a matches "(abcde){999}" | web                         | fail
        """)
    void checksBindingRulesWithoutCallingTheIssuer(String selector, String bindName, String level) throws IOException {
        Map<String, Object> config = Map.of("JWKSURL", "https://127.0.0.1:1/keys", "ClaimMappings", Map.of("a", "a"));
        tables.put(
                AclTables.AUTH_METHODS,
                new ACLAuthMethodBuilder()
                        .name("JWT")
                        .type("jwt")
                        .config(config)
                        .build());
        tables.put(
                AclTables.BINDING_RULES,
                new ACLBindingRuleBuilder()
                        .id(id())
                        .authMethod("jwt")
                        .selector(selector)
                        .bindType("service")
                        .bindName(bindName)
                        .build());
        assertThat(report()).startsWith(level);
    }

    @Test
    void namesAnInvalidAuthMethodWithoutItsConfig() throws IOException {
        tables.put(
                AclTables.AUTH_METHODS,
                new ACLAuthMethodBuilder()
                        .name("k8s")
                        .type("kubernetes")
                        .config(Map.of("ServiceAccountJWT", List.of("s3cret")))
                        .build());
        assertThat(report()).startsWith("fail").contains("auth method \"k8s\"").doesNotContain("s3cret");
    }

    @Test
    void namesATemplateWithoutItsId() throws IOException {
        String id = id();
        tables.put(
                QueryTables.QUERIES,
                new PreparedQueryBuilder()
                        .id(id)
                        .template(
                                new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, "(abcde){999}", false))
                        .build());
        assertThat(report())
                .startsWith("fail")
                .contains("prepared query", "Bad Regexp")
                .doesNotContain(id);
    }

    @Test
    void warnsAboutEntriesThatAreBrokenInConsulToo() throws IOException {
        entry("{'Kind': 'service-resolver', 'Name': 'a', 'Redirect': {'Service': 'b', 'ServiceSubset': 'missing'}}");
        entry("{'Kind': 'service-intentions', 'Name': 'db', 'Sources': [{'Name': 'web', 'Permissions':"
                + " [{'Action': 'deny', 'HTTP': {'PathRegex': '('}}]}]}");
        assertThat(report()).startsWith("warn").contains("discovery chain \"a\"", "service-intentions \"db\"");
    }

    @Test
    void blocksOnAChainThatExceedsTheLimit() {
        entry("{'Kind': 'proxy-defaults', 'Name': 'global', 'Config': {'protocol': 'http'}}");
        for (int level = 0; level < 18; level++) {
            for (String side : List.of("a", "b")) {
                entry(("{'Kind': 'service-splitter', 'Name': '%s%d', 'Splits': [{'Weight': 50, 'Service': 'a%3$d'},"
                                + " {'Weight': 50, 'Service': 'b%3$d'}]}")
                        .formatted(side, level, level + 1));
            }
        }
        assertThat(new StoredObjects(host, ProxySettingsValidator.NONE)
                        .check(state())
                        .summary())
                .startsWith("Praetor cannot use discovery chain \"a0\"");
    }

    @Test
    void blocksOnARouteThatWouldBeUnbound() throws IOException {
        entry("{'Kind': 'api-gateway', 'Name': 'gw', 'Listeners': [{'Name': 'l', 'Port': 80, 'Protocol': 'http'}]}");
        entry("{'Kind': 'service-defaults', 'Name': 'web', 'Protocol': 'http'}");
        ControlledEntry route = (ControlledEntry) parse("{'Kind': 'http-route', 'Name': 'r', 'Parents': [{'Kind':"
                + " 'api-gateway', 'Name': 'gw'}], 'Rules': [{'Services': [{'Name': 'db'}, {'Name': 'web'}]}]}");
        tables.put(
                ConfigTables.ENTRIES,
                route.withStatus(new Status(List.of(new Condition("Accepted", "True", "", "", null, null)))));
        tables.put(
                ConfigTables.ENTRIES,
                new BoundAPIGatewayConfigEntryBuilder()
                        .name("gw")
                        .listeners(List.of(new BoundAPIGatewayListener(
                                "l", List.of(new ResourceReference("http-route", "r", "")), null)))
                        .build());
        assertThat(report()).startsWith("fail").contains("http-route \"r\"", "\"gw\"");

        entry("{'Kind': 'service-defaults', 'Name': 'db', 'Protocol': 'http'}");
        assertThat(report()).isEqualTo(OK);
    }

    @Test
    void blocksOnCertificatesAndKeysThatAreUnusable() throws IOException {
        entry("{'Kind': 'inline-certificate', 'Name': 'cert', 'Certificate': 'x', 'PrivateKey': 's3cret'}");
        tables.put(
                PeeringTables.PEERINGS,
                new PeeringBuilder()
                        .id(id())
                        .name("plain")
                        .state("ACTIVE")
                        .peerServerAddresses(List.of("a:1"))
                        .build());
        tables.put(
                CaTables.CONFIG,
                new CAConfigurationBuilder().provider("consul").clusterId(id()).build());
        tables.put(CaTables.ROOTS, new CARootBuilder().id("root").active(true).build());
        assertThat(report())
                .startsWith("fail")
                .contains("inline-certificate \"cert\"", "peering \"plain\"", "the key of the active root is missing")
                .doesNotContain("s3cret");
    }

    @Test
    void requiresVaultCredentialsToBeAllowedAndReadable(@TempDir Path directory) throws IOException {
        String file = directory.resolve("role").toString();
        Map<String, Object> vault = Map.of(
                "Address", "http://127.0.0.1:1",
                "RootPKIPath", "root",
                "IntermediatePKIPath", "intermediate",
                "AuthMethod", Map.of("Type", "approle", "Params", Map.of("role_id_file_path", file)));
        var config =
                new CAConfigurationBuilder().provider("vault").config(vault).build();
        tables.put(CaTables.CONFIG, config);
        assertThat(new StoredObjects(null, ProxySettingsValidator.NONE)
                        .scan(stream())
                        .problems()
                        .summary())
                .startsWith("Review")
                .contains(file);
        assertThat(new StoredObjects(host, ProxySettingsValidator.NONE)
                        .scan(stream())
                        .problems()
                        .summary())
                .startsWith("Praetor cannot use")
                .contains(file, "not a file in an allowed directory");

        tables.put(CaTables.CONFIG, new CredentialPolicy(host.connect(), Map.of()).admitRestored(config, null));
        host = new StoredObjects.Host(CaClient.settings(vault).connect(), true);
        assertThat(report()).startsWith("fail").contains("open " + file);
        assertThat(VaultCheck.of(state(), host)).isEqualTo(new VaultCheck(1, true));

        Files.writeString(Path.of(file), "role");
        assertThat(report()).isEqualTo(OK);
        assertThat(VaultCheck.of(state(), host)).isEqualTo(new VaultCheck(1, false));
    }

    @Test
    void aScanEstimatesTheSizeOfTheState() throws IOException {
        for (int number = 0; number < 2_500; number++) {
            tables.put(
                    KeyTables.KEYS,
                    new DirEntryBuilder()
                            .key(Bytes.of("key" + number))
                            .value(Bytes.of("value"))
                            .build());
        }
        assertThat(new StoredObjects(host, ProxySettingsValidator.NONE)
                        .scan(stream())
                        .heapBytes())
                .isCloseTo(state().heapBytes(), withinPercentage(2));
    }
}
