package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.AuditKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Scope;
import dev.praetor.build.GeneratedFile;
import dev.praetor.model.mesh.VirtualIpRange;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every accepted key either works or causes a warning. {@code key-states.txt} must have an accurate row for each key.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyStatesTest {

    /** A key and its expected handling. */
    record Row(String key, String state, String value, String prerequisites) {

        static Row parse(String line) {
            String[] columns = (line + " | | | ").split("\\|", -1);
            return new Row(columns[0].strip(), columns[1].strip(), columns[2].strip(), columns[3].strip());
        }

        /** The fragment that sets the key. */
        String fragment() {
            String sample = value.isEmpty() ? sample(Objects.requireNonNull(KeyPaths.path(path()))) : value;
            return nested(path().replace("audit.sink.", "audit.sink.a."), sample);
        }

        private String path() {
            return key.replace("[]", "");
        }

        private static String sample(KeyTable.Entry key) {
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

    /** Skips {@code SnapshotKeys}, whose fields are not agent settings. */
    private static final Pattern CONSTANT = Pattern.compile("\\b(?!Snapshot)(\\w+Keys)\\.([A-Z_0-9]+)\\b");

    /** Declaring, validating or displaying a setting does not give it an effect. */
    private static final Pattern NO_EFFECT =
            Pattern.compile("praetor/agent/config/(key/|Debug|ConfigBuilder|\\w+Rules)");

    private final Set<Key<?>> readKeys = new HashSet<>();

    /** Searches the sources, because most features are in modules that depend on this one. */
    @BeforeAll
    void findReadKeys() throws IOException, ReflectiveOperationException {
        // The state machine reads these from the cluster's stored settings, by name.
        Set<String> stored = Set.of(VirtualIpRange.IPV4_SETTING, VirtualIpRange.IPV6_SETTING);
        AllKeys.withScope(Scope.CLUSTER).stream()
                .filter(key -> stored.contains(key.name()))
                .forEach(readKeys::add);
        for (Path file : agentSources()) {
            String source = Files.readString(file);
            for (MatchResult use : CONSTANT.matcher(source).results().toList()) {
                String owner = Key.class.getPackageName() + "." + use.group(1);
                if (source.contains("import " + owner + ";")) {
                    addReadKeys(Class.forName(owner).getField(use.group(2)).get(null));
                }
            }
        }
    }

    private void addReadKeys(Object constant) throws IllegalAccessException {
        if (constant instanceof Key<?> key) {
            readKeys.add(key);
        } else if (constant instanceof GossipKeys.Tuning) {
            for (Field field : constant.getClass().getFields()) {
                addReadKeys(field.get(constant));
            }
        }
    }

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
                .containsExactlyInAnyOrderElementsOf(KeyPaths.paths("root").stream()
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
            assertThat(readKeys).extracting(Key::name).contains(row.key());
            return;
        }
        RuntimeConfig without = ConfigFixture.dev(row.prerequisites());
        RuntimeConfig with = ConfigFixture.dev(row.prerequisites(), row.fragment());
        boolean changes = !visible(with).equals(visible(without));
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

    /** Returns the values that features can see: the keys that they read, and the derived values. */
    private List<Object> visible(RuntimeConfig config) throws ConfigException {
        return List.of(
                // The sinks' fields count only if they change the audit configuration.
                readKeys.stream()
                        .filter(key -> !key.equals(AuditKeys.SINKS))
                        .map(config::get)
                        .toList(),
                TelemetryRules.filters(config.settings()),
                AuditConfig.of(config.settings()),
                config.node(),
                config.network(),
                config.remote(),
                config.ui(),
                config.tls(),
                config.bootstrapEntries(),
                config.requestLimits(),
                config.autoReload());
    }

    private static List<Path> agentSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.walk(GeneratedFile.root().resolve("agent"), 1)) {
            for (Path main : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(main)) {
                    files.filter(Files::isRegularFile)
                            .filter(file -> !NO_EFFECT.matcher(file.toString()).find())
                            .forEach(sources::add);
                }
            }
        }
        return sources;
    }
}
