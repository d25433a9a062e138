package dev.praetor.envoy.type;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TypeTableTest {

    @Test
    void matchesEnvoysApi() throws IOException {
        Path table = Path.of("src/main/resources/dev/praetor/envoy/type/types.txt");
        String generated = TypeTableGenerator.generate();
        if (Boolean.getBoolean("praetor.envoy.update")) {
            Files.writeString(table, generated);
        }
        assertThat(Files.readString(table).equals(generated))
                .as("%s is up to date; to regenerate it, run this test with -Dpraetor.envoy.update=true", table)
                .isTrue();
    }
}
