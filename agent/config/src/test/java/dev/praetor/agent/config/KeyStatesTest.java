package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every accepted key either works or causes a warning. {@code key-states.txt} must have an accurate row for each key.
 */
class KeyStatesTest {

    /** A key and its expected handling. */
    record Row(String key, String state, String value, String prerequisites) {

        static Row parse(String line) {
            String[] columns = (line + " | | | ").split("\\|", -1);
            return new Row(columns[0].strip(), columns[1].strip(), columns[2].strip(), columns[3].strip());
        }

        /** The fragment that sets the key. */
        String fragment() {
            String sample = value.isEmpty() ? sample(Objects.requireNonNull(TABLE.path(path()))) : value;
            return nested(path().replace("audit.sink.", "audit.sink.a."), sample);
        }

        private String path() {
            return key.replace("[]", "");
        }

        private static String sample(KeyTable.Key key) {
            return switch (key.kind()) {
                case BOOL -> "true";
                case INT, UINT -> "7";
                case FLOAT -> "7.5";
                case DURATION -> "\"7h\"";
                case STRINGS -> "[\"x\"]";
                case MAP, ANY -> "{ x = \"y\" }";
                case ANYTHINGS -> "[{ x = \"y\" }]";
                default -> "\"x\"";
            };
        }

        private static String nested(String path, String value) {
            int dot = path.indexOf('.');
            return dot < 0
                    ? path + " = " + value
                    : path.substring(0, dot) + " { " + nested(path.substring(dot + 1), value) + " }";
        }
    }

    private static final KeyTable TABLE = KeyTable.load();

    static List<Row> rows() throws IOException {
        try (InputStream in = Objects.requireNonNull(KeyStatesTest.class.getResourceAsStream("key-states.txt"));
                BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            return reader.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Row::parse)
                    .toList();
        }
    }

    /** {@link DefinitionKeysTest} covers the keys of services and checks. */
    private static boolean isDefinition(String key) {
        return key.startsWith("service.")
                || key.startsWith("services[]")
                || key.startsWith("check.")
                || key.startsWith("checks[]");
    }

    @Test
    void coversEveryKey() throws IOException {
        assertThat(rows().stream().map(Row::key))
                .containsExactlyInAnyOrderElementsOf(TABLE.paths("root").stream()
                        .filter(key -> !isDefinition(key))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void documentedStateMatchesBehavior(Row row) throws ConfigException, IOException {
        if (row.state().equals("refused")) {
            assertThatThrownBy(() -> ConfigFixture.dev(row.prerequisites(), row.fragment()))
                    .isInstanceOf(ConfigException.class);
            return;
        }
        if (row.state().equals("read")) {
            assertThat(constants(row.value())).contains(row.key());
            return;
        }
        RuntimeConfig without = ConfigFixture.dev(row.prerequisites());
        RuntimeConfig with = ConfigFixture.dev(row.prerequisites(), row.fragment());
        boolean changes = !typed(with).equals(typed(without));
        boolean warnsUnsupported =
                with.unimplemented().size() > without.unimplemented().size();
        String warnings = String.join("\n", with.warnings());
        switch (row.state()) {
            case "works" -> assertThat(changes && !warnsUnsupported).isTrue();
            case "unbuilt" -> assertThat(warnsUnsupported).isTrue();
            case "old" -> assertThat(warnings).contains("deprecated");
            case "enterprise" -> assertThat(warnings).contains("Consul Enterprise");
            case "none" -> assertThat(changes || warnsUnsupported).isFalse();
            default -> throw new IllegalArgumentException("no such state: " + row.state());
        }
    }

    private static List<Object> typed(RuntimeConfig config) {
        return List.of(
                AuditConfig.of(config.settings(), _ -> {}),
                config.node(),
                config.acl(),
                config.network(),
                config.gossip(),
                config.http(),
                config.ui(),
                config.dns(),
                config.tls(),
                config.unixSockets(),
                config.checkRules(),
                config.consensus(),
                config.logging(),
                config.syslog(),
                config.requestLimits(),
                config.shutdown(),
                config.telemetry(),
                config.watches(),
                config.autoReload());
    }

    /** Returns a class file as text, in which string constants appear verbatim. */
    private static String constants(String name) throws IOException {
        String file = "/" + name.replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(KeyStatesTest.class.getResourceAsStream(file), name)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
