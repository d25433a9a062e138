package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditConfigTest {

    @Test
    void readsEnterprisesKeys() throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev("""
            audit {
              enabled = true
              sink "My.sink" {
                type = "file", format = "json", delivery_guarantee = "best-effort", path = "/x/audit.json"
                mode = "0640", rotate_duration = "1h", rotate_bytes = 5000000000, rotate_max_files = 15
              }
            }
            """);
        assertThat(config.warnings()).noneMatch(warning -> warning.contains("audit"));
        assertThat(AuditConfig.of(config.settings()))
                .isEqualTo(new AuditConfig(
                        List.of(new AuditConfig.Sink(
                                "My.sink",
                                Path.of("/x/audit.json"),
                                PosixFilePermissions.fromString("rw-r-----"),
                                Duration.ofHours(1),
                                5_000_000_000L,
                                15)),
                        true));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "type | \"syslog\"", "format | \"text\"", "delivery_guarantee | \"enforced\"", "path | \"\"",
                        "path | \"/x/\"",
                "mode | \"0680\"", "rotate_duration | \"daily\"", "rotate_duration | \"-1h\"", "rotate_bytes | -1",
                        "rotate_max_files | -1"
            })
    void rejectsAnInvalidSink(String key, String value) {
        assertThatThrownBy(() -> ConfigFixture.dev(
                        "audit { enabled = true, sink \"a\" { path = \"a\" } sink \"b\" { path = \"b\" } }",
                        "audit { sink \"a\" { " + key + " = " + value + " } }"))
                .hasMessageContainingAll("audit.sink[\"a\"]." + key + " must", value);
    }

    @Test
    void needsASinkWithItsOwnPathOnlyWhenEnabled() throws ConfigException {
        assertThatThrownBy(() -> ConfigFixture.dev("audit { enabled = true }"))
                .hasMessageContaining("there is no sink");

        String twice = "audit { sink \"a\" { path = \"/x\" } sink \"b\" { path = \"/./x\" } }";
        assertThatThrownBy(() -> ConfigFixture.dev(twice, "audit { enabled = true }"))
                .hasMessageContaining("other sinks");
        assertThat(AuditConfig.of(ConfigFixture.dev(twice).settings()).sinks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "enabled = false, colour = 1 | invalid config key audit.colour",
                "enabled = true, rpc_enabled = true | audit.rpc_enabled is not supported",
                "sink \"a\" { colour = 1 } | invalid config key audit.sink[a].colour",
                "enabled = \"yes\" | value: 'yes'",
                "sink = 5 | audit.sink' expected a map",
                "sink \"a\" { mode = 600 } | value: '600'"
            })
    void rejectsWhatItCannotApply(String content, String error) {
        assertThatThrownBy(() -> ConfigFixture.dev("audit { " + content + " }")).hasMessageContaining(error);
    }

    @Test
    void aBootstrappingReadReplicaStartsWithAWarning() throws ConfigException {
        assertThat(ConfigFixture.dev("bootstrap = true, non_voting_server = true")
                        .warnings())
                .anyMatch(warning -> warning.startsWith("'read_replica = true' has no effect"));
    }
}
