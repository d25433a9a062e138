package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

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
        assertThat(AuditConfig.of(config.settings(), _ -> {}))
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
    void skipsAnInvalidSinkWithAWarning(String key, String value) throws ConfigException {
        RuntimeConfig config = ConfigFixture.dev(
                "audit { enabled = true, sink \"a\" { path = \"a\" } sink \"b\" { path = \"b\" } }",
                "audit { sink \"a\" { " + key + " = " + value + " } }");
        assertThat(warnings(config))
                .singleElement(STRING)
                .contains("audit.sink[\"a\"]." + key + " must", value, "no requests are audited to this sink");
        assertThat(sinks(config)).containsExactly("b");
    }

    @Test
    void needsASinkWithItsOwnPathOnlyWhenEnabled() throws ConfigException {
        assertThat(warnings(ConfigFixture.dev("audit { enabled = true }")))
                .singleElement(STRING)
                .contains("no requests are audited because there is no valid sink");
        String twice = "audit { sink \"a\" { path = \"/x\" } sink \"b\" { path = \"/./x\" } }";
        RuntimeConfig enabled = ConfigFixture.dev(twice, "audit { enabled = true }");
        assertThat(warnings(enabled)).singleElement(STRING).contains("other sinks");
        assertThat(sinks(enabled)).hasSize(1);
        assertThat(warnings(ConfigFixture.dev(twice))).isEmpty();
        assertThat(sinks(ConfigFixture.dev(twice))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "enabled = false, colour = 1 | invalid config key audit.colour; the setting is ignored",
                "sink \"a\" { colour = 1 } | invalid config key audit.sink[a].colour",
                "enabled = \"yes\" | value: 'yes'; the setting is ignored, and no requests are audited",
                "sink = 5 | audit.sink' expected a map",
                "sink \"a\" { mode = 600 } | value: '600'"
            })
    void ignoresUnknownKeysAndWrongTypesWithAWarning(String content, String warning) throws ConfigException {
        assertThat(warnings(ConfigFixture.dev("audit { " + content + " }")))
                .singleElement(STRING)
                .contains(warning);
    }

    @Test
    void aBootstrappingReadReplicaStartsWithAWarning() throws ConfigException {
        assertThat(ConfigFixture.dev("bootstrap = true, non_voting_server = true")
                        .warnings())
                .anyMatch(warning -> warning.startsWith("'read_replica = true' has no effect"));
    }

    private static List<String> warnings(RuntimeConfig config) {
        return config.warnings().stream()
                .filter(warning -> warning.contains("audit"))
                .toList();
    }

    private static List<String> sinks(RuntimeConfig config) {
        return AuditConfig.of(config.settings(), _ -> {}).sinks().stream()
                .map(AuditConfig.Sink::name)
                .toList();
    }
}
