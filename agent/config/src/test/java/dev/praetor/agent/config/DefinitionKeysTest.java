package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every key of services and checks in files reaches the definition that the agent registers. */
class DefinitionKeysTest {

    private static final KeyTable TABLE = KeyTable.load();

    static Stream<String> ofServices() {
        return KeyPaths.paths("service").stream();
    }

    static Stream<String> ofChecks() {
        return KeyPaths.paths("check").stream();
    }

    @ParameterizedTest
    @MethodSource("ofServices")
    void reachesTheService(String path) {
        assertThat(ConfiguredDefinitions.service(tree("service", path)))
                .isNotEqualTo(ConfiguredDefinitions.service(Map.of()));
    }

    @ParameterizedTest
    @MethodSource("ofChecks")
    void reachesTheCheck(String path) {
        assertThat(ConfiguredDefinitions.check(tree("check", path)))
                .isNotEqualTo(ConfiguredDefinitions.check(Map.of()));
    }

    /** Builds an object with only this key set. */
    private static Map<String, Object> tree(String section, String path) {
        int dot = path.indexOf('.');
        String name = (dot < 0 ? path : path.substring(0, dot)).replace("[]", "");
        KeyTable.Entry key = Objects.requireNonNull(TABLE.find(section, name));
        Object value = dot < 0 ? sample(key.kind()) : tree(key.section(), path.substring(dot + 1));
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put(
                name,
                switch (key.kind()) {
                    case OBJECTS -> List.of(value);
                    case OBJECT_MAP -> Map.of("lan", value);
                    default -> value;
                });
        return tree;
    }

    private static Object sample(Kind kind) {
        return switch (kind) {
            case BOOL -> true;
            case INT, UINT -> 7L;
            case DURATION -> "7h";
            case STRINGS -> List.of("x");
            case INTS -> List.of(7L);
            case MAP, ANY -> Map.of("x", "y");
            case LISTS -> Map.of("x", List.of("y"));
            default -> "x";
        };
    }
}
