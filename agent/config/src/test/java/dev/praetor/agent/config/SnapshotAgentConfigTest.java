package dev.praetor.agent.config;

import static dev.praetor.agent.config.ConfigFixture.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.protocol.snapshot.Recipients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotAgentConfigTest {

    private static final String KEY = "age1x39yzk9654cp267nu07h2lne5wmg2vpnl7qgtkugk7pasxtc4exs9x55ud";
    private static final String OTHER_KEY = "age1wv0mxqfg9pr9jaaxtxlrmnpfr773gct7ez493wpmn90k6c7yvuuqvfrrt2";

    @TempDir
    private Path directory;

    private static BackupPlan embedded(String fragment) throws ConfigException {
        BackupConfig config = serverConfig(fragment);
        return config.settings().isEmpty() ? BackupPlan.NONE : config.parser().apply(config.settings());
    }

    private static BackupConfig serverConfig(String fragment) throws ConfigException {
        return SnapshotAgentConfig.embedded(ConfigFixture.dev(fragment).settings(), Map.of());
    }

    private SnapshotAgentConfig load(String name, String content, Map<String, Object> flags)
            throws IOException, ConfigException {
        return SnapshotAgentConfig.load(
                List.of(Files.writeString(directory.resolve(name), content).toString()), flags, Map.of());
    }

    @Test
    void readsListsAndRepeatedBlocks() throws ConfigException {
        BackupPlan plan = embedded("""
            snapshot_agent {
              embedded = true
              snapshot { interval = "5m", retain = 7 }
              backup_destinations {
                local_storage { path = "/a" }
                local_storage { path = "/b" }
                aws_storage = [{ s3_bucket = "b", s3_region = "eu-west-1" }, { s3_bucket = "", s3_region = "" }]
              }
            }
            """);

        assertThat(plan.interval()).hasMinutes(5);
        assertThat(plan.retain()).isEqualTo(7);
        assertThat(plan.destinations()).extracting(Destination::name).containsExactly("/a", "/b", "s3://b");
    }

    @Test
    void sharesStorageCredentialsButNotTheToken() throws ConfigException {
        BackupConfig config = serverConfig("""
            snapshot_agent {
              embedded = true
              token = "acl-secret"
              aws_storage { s3_bucket = "b", s3_region = "r", access_key_id = "id", secret_access_key = "s3-secret" }
            }
            """);

        assertThat(config.settings()).contains("s3-secret").doesNotContain("acl-secret");
        assertThat(config.toString()).doesNotContain("s3-secret");
    }

    @Test
    void onlyAnExplicitFalseDisablesTheInheritedSchedule() throws ConfigException {
        assertThat(serverConfig("snapshot_agent { embedded = false, anything = 1 }")
                        .disabled())
                .isTrue();
        assertThat(serverConfig("snapshot_agent { anything = 1 }").disabled()).isFalse();
    }

    @Test
    void agentsIgnoreTheBlockWithoutEmbedded() throws ConfigException {
        assertThat(embedded("snapshot_agent { anything = 1, google_storage { bucket = \"b\" } }"))
                .isEqualTo(BackupPlan.NONE);
    }

    @Test
    void readsTheOlderFormatWithEmptyBlocksAndAppliesFlags() throws IOException, ConfigException {
        String json = """
            {"datacenter": "ignored", "snapshot_agent": {
              "http_addr": "10.0.0.1:8500", "token": "t", "license_path": "", "login": {"auth_method": "", "meta": {}},
              "snapshot": {"interval": "2h", "retain": 5, "stale": true, "local_scratch_path": ""},
              "local_storage": {"path": "/local"},
              "aws_storage": {"s3_bucket": "", "s3_region": "", "s3_key_prefix": "consul-snapshot", "s3_force_path_style": false},
              "azure_blob_storage": {"account_name": ""}, "google_storage": {"bucket": ""}}}
            """;
        SnapshotAgentConfig config = load("a.json", json, Map.of());
        assertThat(config.plan())
                .isEqualTo(new BackupPlan(
                        Duration.ofHours(2), 5, List.of(new LocalDestination(Path.of("/local"))), Recipients.NONE));
        assertThat(config.stale()).isTrue();
        assertThat(config.connection()).isEqualTo(Map.of("http-addr", "10.0.0.1:8500", "token", "t"));
        assertThat(config.daemon())
                .isEqualTo(new SnapshotAgentConfig.Daemon(
                        "consul-snapshot", Duration.ofDays(3), "consul-snapshot/lock", 3));

        BackupPlan overridden = load(
                        "a.json",
                        json,
                        Map.of(
                                "snapshot",
                                Map.of("interval", "0"),
                                "aws_storage",
                                Map.of("s3_bucket", "b", "s3_region", "r")))
                .plan();
        assertThat(overridden.interval()).isZero();
        assertThat(overridden.retain()).isEqualTo(5);
        assertThat(overridden.destinations()).extracting(Destination::name).containsExactly("s3://b");
    }

    @Test
    void snapshotAgentDefaultsToTheWorkingDirectoryButNeedsABlockInItsFiles() throws ConfigException {
        assertThat(SnapshotAgentConfig.load(List.of(), Map.of(), Map.of()).plan())
                .isEqualTo(new BackupPlan(
                        Duration.ofHours(1), 30, List.of(new LocalDestination(Path.of("."))), Recipients.NONE));
        assertThatThrownBy(() -> load("a.hcl", "server = true", Map.of()))
                .hasMessageContaining("no snapshot_agent block");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        snapshot { interval = "0s" }      | snapshot.interval must not be 0 when embedded is true
        snapshot { interval = "1d" }      | snapshot.interval must be a duration such as "1h", not "1d"
        snapshot { interval = 3600 }      | snapshot.interval must be a duration such as "1h", not "3600"
        snapshot { interval = "1ms" }     | snapshot.interval must be at least 100ms, not 1ms
        snapshot { retain = -1 }          | snapshot.retain must be a whole number of 0 or more, not "-1"
        snapshot { retain = 1 }           | backup_destinations must have a local_storage or aws_storage when embedded is true
        snapshot { recipients = [] }      | snapshot.recipients must be a list of one or more strings
        snapshot { recipients = [""] }    | snapshot.recipients is invalid: key 1 is not an X25519 public key; use the age1... key that age-keygen prints
        snapshot { recipients = ["age1x"] } | snapshot.recipients is invalid: key 1 ("age1x") is not a valid X25519 public key; check it for typos
        snapshot { recipients = ["age1yubikey1qwt50d05nh5vutpdzmlg5wn80xq5negm4uj9ghv0snvdd3yysf5yw3rhl3t"] } | snapshot.recipients is invalid: key 1 is for an age plugin or another key type, which Praetor does not support; use the age1... key that age-keygen prints
        snapshot { recipients = ["age1tpm1qg86fn5esp30u9h6jy6zvu9gcsvnac09vn8jzjxt8s3qtlcv5h2x287wm36"] } | snapshot.recipients is invalid: key 1 is for an age plugin or another key type, which Praetor does not support; use the age1... key that age-keygen prints
        snapshot { recipients = ["age1x39yzk9654cp267nu07h21ne5wmg2vpnl7qgtkugk7pasxtc4exs9x55ud"] } | snapshot.recipients is invalid: key 1 ("age1x39yzk9654cp267nu07h21ne5wmg2vpnl7qgtkugk7pasxtc4exs9x55ud") is not a valid X25519 public key; check it for typos
        snapshot { recipients = ["AGE-SECRET-KEY-1X"] } | snapshot.recipients is invalid: key 1 is a private key; use its public key, which age-keygen -y prints
        local_storage = "/b"              | local_storage must be a block
        google_storage { bucket = "b" }   | google_storage is not supported; use local_storage or aws_storage
        aws_storage { s3_region = "r" }   | aws_storage.s3_bucket is required
        aws_storage { secret_access_key = 123456 } | aws_storage.secret_access_key must be a string
        aws_storage { access_key_id = "a" }        | aws_storage.access_key_id and secret_access_key must be set together
        aws_storage { s3_bucket = "s3://b" }       | aws_storage.s3_bucket must be a bucket name, not "s3://b"; put the path in s3_key_prefix
        aws_storage { s3_endpoint = "http://a:pw@h" } | aws_storage.s3_endpoint must be an HTTP or HTTPS URL without credentials, not "http://a:hidden@h"
        aws_storage { s3_endpoint = "http://a_b" } | aws_storage.s3_endpoint "http://a_b" has an underscore in its host name, which the AWS SDK rejects; use an alias or an IP address
        """)
    void rejectsInvalidSettings(String fields, String message) {
        assertRejected("snapshot_agent { embedded = true\n" + fields + " }", "snapshot_agent." + message);
    }

    @Test
    void rejectsUnknownKeysAndAQuotedEmbedded() {
        assertRejected(
                "snapshot_agent { embedded = true, snapshot { retian = 1 } }",
                "invalid config key snapshot_agent.snapshot.retian");
        assertRejected("snapshot_agent { embedded = \"true\" }", "snapshot_agent.embedded must be true or false");
    }

    @Test
    void sharesTheRecipients() throws ConfigException {
        String block = "snapshot_agent { embedded = true, local_storage { path = \"/b\" }, snapshot { recipients = [\""
                + KEY + "\"] } }";

        assertThat(embedded(block).recipients().keys()).containsExactly(KEY);
        assertThat(ConfigFixture.dev(block.replace("embedded = true,", "")).warnings())
                .anyMatch(warning -> warning.contains("does not encrypt"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot { recipients = [\"KEY\"] }",
                "Snapshot { Recipients = [\"KEY\"] }",
                "snapshot { recipients = \"KEY\" }\nsnapshot { retain = 1 }"
            })
    void flagsAndLaterFilesNeverDropTheRecipientsOfAFile(String fields) throws IOException, ConfigException {
        String file = "snapshot_agent { " + fields.replace("KEY", KEY) + " }";
        BackupPlan once =
                load("a.hcl", file, Map.of("snapshot", Map.of("interval", "0"))).plan();
        BackupPlan added = load("a.hcl", file, Map.of("snapshot", Map.of("recipients", List.of(OTHER_KEY))))
                .plan();

        Path later = Files.writeString(directory.resolve("b.json"), "{\"snapshot_agent\": {\"snapshot\": []}}");
        assertThat(SnapshotAgentConfig.load(
                                List.of(directory.resolve("a.hcl").toString(), later.toString()), Map.of(), Map.of())
                        .plan()
                        .recipients()
                        .keys())
                .containsExactly(KEY);
        assertThat(once.recipients().keys()).containsExactly(KEY);
        assertThat(added.recipients().keys()).containsExactly(KEY, OTHER_KEY);
    }
}
