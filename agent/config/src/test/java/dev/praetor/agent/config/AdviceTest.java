package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors suggest a fix, and common real-world files are accepted. */
class AdviceTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "check { script = \"/bin/true\" }|check.script: use args",
                "dataDir = \"x\"|dataDir: use data_dir",
                "datacentre = \"x\"|datacentre: use datacenter",
                "retry_jion = [\"x\"]|retry_jion: use retry_join",
                "service { EnableTagOverride = true }|service.EnableTagOverride: use enable_tag_override",
                "statsd_addr = \"x\"|statsd_addr: use telemetry.statsd_address",
                "token_dirs = \"x\"|token_dirs: use connect.ca_credential_dirs",
                "Port = 80|Port: use a \"service\" block around a service definition, or ports for the agent's own",
                "ports { rpc = 1 }|ports.rpc: use server",
                "limits { rpc_max_con_per_client = 1 }|limits.rpc_max_con_per_client: use rpc_max_conns_per_client",
                "service { ai { role = \"a\" } }|service.ai: AI services require Consul Enterprise",
                "zebra = 1|~~",
                "bind_addr = \"300.1.1.1\"|bind_addr: invalid IP address 300.1.1.1",
                "bind_addr = \"{{ GetInterfaceIP `no0` }}\"|bind_addr: no address found for {{ GetInterfaceIP `no0` }}",
            })
    void suggestsACorrection(String fragment, String advice) {
        ConfigException rejected = catchThrowableOfType(ConfigException.class, () -> ConfigFixture.dev(fragment));
        assertThat(rejected.advice()).isEqualTo(advice);
    }

    @Test
    void reportsTheInvalidAddress() {
        ConfigFixture.assertRejected(
                "ui_config { dashboard_url_templates { service = \"grafana/d/{{Service.Name}}\" } }",
                "ui_config.dashboard_url_templates values must be a valid http or https URL. received:"
                        + " \"grafana/d/{{Service.Name}}\"");
    }

    @Test
    void namesAnEnterpriseCaProvider() {
        ConfigFixture.assertRejected(
                "connect { ca_provider = \"pan-distributed-issuer\" }",
                "connect.ca_provider: the CyberArk provider pan-distributed-issuer requires Consul Enterprise; use"
                        + " consul or vault");
    }

    @Test
    void rejectsUnknownConsulTimers() {
        ConfigFixture.assertRejected(
                "consul { address = \"127.0.0.1:8500\" }",
                "failed to parse flags-0.hcl: " + Errors.list(List.of("invalid config key consul.address")));
    }

    @Test
    void secondaryDatacenterNeedsNoVaultRoot() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev("primary_datacenter = \"other\"", """
            connect {
              ca_provider = "vault"
              ca_config { token = "t", intermediate_pki_path = "signing" }
            }
            """);
        assertThat(ConnectConfig.of(config.settings()).config()).containsOnlyKeys("Token", "IntermediatePKIPath");
    }

    @Test
    void treatsEmptyDatacentersAsUnset() throws ConfigException {
        assertThat(ConfigFixture.dev("primary_datacenter = \"\"").node().primaryDatacenter())
                .isEqualTo("dc1");
        assertThat(ConfigFixture.dev("acl_datacenter = \"\"").node().primaryDatacenter())
                .isEqualTo("dc1");
    }

    @Test
    void readsFilesWithUppercaseNames() throws ConfigException, IOException {
        Files.writeString(directory.resolve("A.HCL"), "node_name = \"a\"");
        Files.writeString(directory.resolve("B.JSON"), "{\"datacenter\": \"b\"}");
        RuntimeConfig config =
                ConfigLoader.load(ConfigFixture.sources(true, List.of(directory.toString())), ConfigFixture.HOST);
        assertThat(config.node().name()).isEqualTo("a");
        assertThat(config.node().datacenter()).isEqualTo("b");
        assertThat(config.warnings()).isEmpty();
    }
}
