package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests config files in the encodings that editors and shells produce. */
class FileEncodingsTest {

    private static final Charset WINDOWS = Charset.forName("windows-1252");

    @TempDir
    private Path directory;

    private Object nodeName(String file, String text, Charset charset) throws ConfigException, IOException {
        Path path = Files.write(directory.resolve(file), text.getBytes(charset));
        return new SourceFiles(KeyTable.load(), "", new ArrayList<>())
                .read(path.toString())
                .getFirst()
                .get("node_name");
    }

    @Test
    void readsByteOrderMarksAndUtf16() throws Exception {
        for (Charset charset :
                new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE}) {
            assertThat(nodeName("a.hcl", "\ufeffnode_name = \"Zoë\"\r\n", charset))
                    .as("%s", charset)
                    .isEqualTo("Zoë");
            assertThat(nodeName("a.json", "\ufeff{\"node_name\": \"Zoë\"}\r\n", charset))
                    .as("%s", charset)
                    .isEqualTo("Zoë");
        }
    }

    @Test
    void rejectsOtherEncodingsAndReportsThePosition() {
        String reason = "the byte 0xeb is not UTF-8 (in Windows-1252 it is ë); save the text as UTF-8";
        assertThatThrownBy(() -> nodeName("a.json", "{\n  \"node_name\": \"Zoë\"\n}", WINDOWS))
                .isInstanceOf(ConfigException.class)
                .hasMessage("failed to parse " + directory.resolve("a.json") + ": line 2, column 19: " + reason);
        assertThatThrownBy(() -> nodeName("a.hcl", "node_name = \"Zoë\"", WINDOWS))
                .isInstanceOf(ConfigException.class)
                .hasMessage("failed to parse " + directory.resolve("a.hcl") + ": line 1, column 16: " + reason);
    }

    @Test
    void reportsThePositionOfJsonErrors() {
        assertThatThrownBy(() -> nodeName("a.json", "{\n  \"node_name\": \"a\",\n}", StandardCharsets.UTF_8))
                .isInstanceOf(ConfigException.class)
                .hasMessage("failed to parse " + directory.resolve("a.json")
                        + ": invalid character '}' looking for beginning of object key string (line 3, column 1)");
    }
}
