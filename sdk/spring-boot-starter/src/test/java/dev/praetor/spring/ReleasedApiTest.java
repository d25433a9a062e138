package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the released interfaces that need Spring. The architecture tests of {@code interop} check the others. */
final class ReleasedApiTest {
    private static final Path BASELINE = Path.of("../../tests/end-to-end/src/test/resources/released/interfaces.txt");

    @Test
    void releasedPropertiesStillExist() throws IOException {
        JsonNode metadata =
                new JsonMapper().readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));

        assertThat(released("property "))
                .isNotEmpty()
                .isSubsetOf(metadata.get("properties").values().stream()
                        .map(property -> property.get("name").asString())
                        .toList());
    }

    @Test
    void releasedTypesKeepTheirMembers() throws IOException {
        for (Class<?> type : List.of(LoadBalancingInterceptor.class, PraetorAutoConfiguration.class)) {
            assertThat(released("type ")).contains(type.getName());
            assertThat(type).isPublic();
            assertThat(Stream.<Executable>concat(Stream.of(type.getConstructors()), Stream.of(type.getMethods()))
                            .map(ReleasedApiTest::signature))
                    .containsAll(released("member " + type.getName() + ": "));
        }
    }

    private static String signature(Executable member) {
        return member.toGenericString()
                        .replaceAll("\\b(public|final|synchronized) ", "")
                        .replace(member.getDeclaringClass().getName() + ".", "")
                        .replaceAll(", ?", ", ")
                + ";";
    }

    private static List<String> released(String prefix) throws IOException {
        return Files.readAllLines(BASELINE).stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
