package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class MetadataTest {

    @Test
    void everyPropertyIsDescribedForIdesAndInTheManual() throws IOException {
        JsonNode metadata =
                new JsonMapper().readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));
        String manual = Files.readString(Path.of("../../docs/reference/spring-properties.md"));

        assertThat(metadata.get("properties").values())
                .anyMatch(property -> property.get("name").asString().equals("praetor.service.tags"))
                .allSatisfy(property -> {
                    assertThat(property.has("description")).as("%s", property).isTrue();
                    assertThat(manual).contains("| `" + property.get("name").asString());
                });
    }
}
