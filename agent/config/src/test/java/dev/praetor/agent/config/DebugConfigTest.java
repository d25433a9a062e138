package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the configuration in {@code self} with the response of Consul 1.21.4 for the same file. */
class DebugConfigTest {

    /** Fields that differ between identically configured agents, or are specific to Consul. */
    private static final List<String> IGNORED =
            List.of("ConfigEntryBootstrap", "DataDir", "ACLTokens.DataDir", "NodeID");

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(DebugConfigTest.class.getResourceAsStream("self/" + name))) {
            return in.readAllBytes();
        }
    }

    private static Map<String, Object> flatten(byte[] json) {
        Map<String, Object> fields = new TreeMap<>();
        collect("", JsonTree.parse(json), fields);
        IGNORED.forEach(name -> fields.keySet().removeIf(each -> each.startsWith(name)));
        return fields;
    }

    private static void collect(String path, @Nullable Object tree, Map<String, Object> to) {
        switch (tree) {
            case Map<?, ?> map
            when !map.isEmpty() ->
                map.forEach((name, value) -> collect(path.isEmpty() ? name.toString() : path + "." + name, value, to));
            case List<?> list
            when !list.isEmpty() -> {
                for (int at = 0; at < list.size(); at++) {
                    collect(path + "[" + at + "]", list.get(at), to);
                }
            }
            case JsonNumber number -> to.put(path, number.doubleValue());
            case null, default -> to.put(path, String.valueOf(tree));
        }
    }

    @Test
    void showsEverySettingAsConsulDoes() throws ConfigException, IOException {
        String hcl = new String(resource("everything.hcl"), StandardCharsets.UTF_8);
        ConfigSources sources = ConfigFixture.sources(false, List.of(), hcl, "data_dir = \"/tmp\"");
        RuntimeConfig config = ConfigLoader.load(sources, ConfigFixture.HOST);
        Map<String, Object> expected = flatten(resource("everything.json"));
        // Consul shows these, but they may be secrets.
        expected.putAll(Map.of("Checks[0].Header.A[0]", "hidden", "Checks[0].Body", "hidden"));
        assertThat(flatten(DebugConfig.of(config, "id")).entrySet())
                .containsExactlyInAnyOrderElementsOf(expected.entrySet());
    }

    @Test
    void hasClientAndDevModeDefaults() throws ConfigException, IOException {
        String hcl = "node_name = \"n-1\" bind_addr = \"127.0.0.1\" disable_update_check = true";
        RuntimeConfig client = ConfigLoader.load(
                ConfigFixture.sources(false, List.of(), hcl, "data_dir = \"/tmp\""), ConfigFixture.HOST);
        assertThat(flatten(DebugConfig.of(client, "id")).entrySet())
                .containsExactlyInAnyOrderElementsOf(
                        flatten(resource("client.json")).entrySet());
        assertThat(flatten(DebugConfig.of(ConfigFixture.dev(hcl), "id")).entrySet())
                .containsExactlyInAnyOrderElementsOf(
                        flatten(resource("dev.json")).entrySet());
    }

    @Test
    void redactsSecretsEverywhere() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev(
                "retry_join = [\"provider=aws tag_key=a access_key_id=abc secret_access_key=s3cr3t\"]",
                """
                retry_join_wan = ["provider=azure secret_access_key=\\"a s3cr3t=\\" session_token = a&s3cr3t"]
                snapshot_agent { embedded = true, token = "s3cr3t", local_storage { path = "/b" } }
                """,
                "enable_script_checks = true",
                "checks = [{ name = \"a\" http = \"http://joe:s3cr3t@127.0.0.1:1/?token=s3cr3t&a=b\" interval = \"10s\""
                        + " header { Authorization = [\"Bearer s3cr3t\"] X-Api-Key = [\"s3cr3t\"] } },"
                        + " { name = \"b\" interval = \"10s\" args = [\"ask\", \"--password\", \"s3cr3t\", \"-H\","
                        + " \"Authorization: Bearer s3cr3t\", \"X-Consul-Token: s3cr3t\", \"--secret=s3cr3t\"] }]",
                "services = [{ name = \"w\" token = \"s3cr3t\" }]",
                "connect { ca_config { token = \"s3cr3t\" private_key = \"s3cr3t\" } }",
                "ui_config { metrics_proxy { base_url = \"http://joe:s3cr3t@127.0.0.1:2\" } }");
        String output = new String(DebugConfig.of(config, "id"), StandardCharsets.UTF_8);
        assertThat(output)
                .doesNotContain("s3cr3t")
                .contains("provider=aws tag_key=hidden access_key_id=hidden secret_access_key=hidden")
                .contains("http://joe:hidden@127.0.0.1:1/?token=hidden\\u0026a=hidden")
                .contains("\"ask\",\"hidden\",\"hidden\"");
    }

    @Test
    void hidesTheCredentialsOfProvidersAndAllArgumentsOfCommands() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev("""
            retry_join = [
              "provider=digitalocean tag_name=a api_token=s3cr3t",
              "provider=os password=\\"a s3cr3t\\" token=s3cr3t application_credential_secret=s3cr3t",
              "exec=/bin/find-servers -f {{.Address}} s3cr3t",
            ]
            connect { ca_config { auth_method { type = "aws" params { secret_key = "s3cr3t" } } } }
            """);

        assertThat(config.remote().lan()).endsWith("exec=/bin/find-servers -f {{.Address}} s3cr3t");
        assertThat(new String(DebugConfig.of(config, "id"), StandardCharsets.UTF_8))
                .doesNotContain("s3cr3t")
                .contains("\"exec=/bin/find-servers hidden\"");
    }

    @Test
    void showsTheFeaturesThatDeprecatedKeysEnable() throws ConfigException {
        String deprecated = "acl_datacenter = \"dc1\" acl_replication_token = \"secret\"";
        RuntimeConfig implied = ConfigFixture.dev(deprecated);
        RuntimeConfig disabled =
                ConfigFixture.dev(deprecated, "acl { enabled = false } enable_acl_replication = false");

        assertThat(flatten(DebugConfig.of(implied, "id")))
                .containsEntry("ACLsEnabled", "true")
                .containsEntry("ACLTokenReplication", "true");
        assertThat(ComparedSettings.of(implied)).containsEntry("acl.enabled", "true");
        assertThat(flatten(DebugConfig.of(disabled, "id")))
                .containsEntry("ACLsEnabled", "false")
                .containsEntry("ACLTokenReplication", "false");
    }

    @Test
    void hidesAllHeaderValuesBodiesAndScriptArgumentsOfChecks() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev("""
            enable_script_checks = true
            check { name = "a", interval = "10s", args = ["mysqladmin", "-ps3cr3t"] }
            service {
              name = "web"
              check { http = "http://127.0.0.1:1/", interval = "10s", body = "s3cr3t", header { X-Auth = ["s3cr3t"] } }
            }
            """);

        assertThat(new String(DebugConfig.of(config, "id"), StandardCharsets.UTF_8))
                .doesNotContain("s3cr3t")
                .contains("[\"mysqladmin\",\"hidden\"]", "\"X-Auth\":[\"hidden\"]");
    }
}
