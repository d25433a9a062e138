package dev.praetor.state.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretValuesTest {

    @Test
    void agreesWithTheWebUi() throws IOException {
        List<String> cases = Files.readAllLines(Path.of("../../agent/ui/src/text/secrets.cases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(cases).isNotEmpty().allSatisfy(line -> {
            String[] parts = line.split(" \\| ", 3);
            byte[] value = parts[2].replace("\\n", "\n").getBytes(StandardCharsets.UTF_8);
            assertThat(SecretValues.looksSecret(parts[1], value)).isEqualTo(parts[0].equals("secret"));
        });
    }
}
