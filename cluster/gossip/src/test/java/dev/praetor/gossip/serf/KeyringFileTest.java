package dev.praetor.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.gossip.codec.KeyringException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class KeyringFileTest {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    @TempDir
    private Path directory;

    private KeyringFile file(String text) throws IOException {
        return new KeyringFile(Files.write(directory.resolve("local.keyring"), text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void readsFileWithByteOrderMark() throws Exception {
        assertThat(file("\ufeff[\"" + KEY + "\"]").load().keys())
                .extracting(KeyringFile::base64)
                .containsExactly(KEY);
    }

    @Test
    void warnsWithTheFileToDeleteWhenItLacksTheConfiguredKey() throws Exception {
        Path path = directory.resolve("local.keyring");
        String corrected = "ZmVkY2JhOTg3NjU0MzIxMA==";
        List<String> lines = new ArrayList<>();
        LogSystem logs = new LogSystem();
        logs.attach(Level.WARN, LogFormat.TEXT, line -> lines.add(new String(line, StandardCharsets.UTF_8)));
        KeyringSetup.of(KEY, path, "LAN", logs.getLogger("agent"));

        KeyringSetup.of(corrected, path, "LAN", logs.getLogger("agent"));
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("doesn't include key", path.toString(), "delete this file")
                .doesNotContain(KEY, corrected);

        Files.delete(path);
        assertThat(KeyringSetup.of(corrected, path, "LAN", logs.getLogger("agent"))
                        .keys())
                .extracting(KeyringFile::base64)
                .containsExactly(corrected);
    }

    @Test
    void namesADamagedFileAndTheFix() throws IOException {
        Path path = directory.resolve("local.keyring");
        String valid = "[\"" + KEY + "\"]";
        for (String damaged : List.of("", valid.substring(0, 10), valid + valid, "[]", "[\"Á" + KEY + "\"]")) {
            Files.writeString(path, damaged, StandardCharsets.ISO_8859_1);
            assertThatThrownBy(() -> KeyringSetup.of(KEY, path, "LAN", new LogSystem().getLogger("agent")))
                    .isInstanceOf(KeyringException.class)
                    .hasMessageContaining(path + "; copy the file from another agent, or delete it")
                    .hasMessageNotContaining(KEY);
        }
    }

    @Test
    void reportsLocationOfSyntaxError() {
        assertThatThrownBy(() -> file("[\n  \"" + KEY + "\",\n]").load())
                .isInstanceOf(KeyringException.class)
                .hasMessageStartingWith("invalid character ']' looking for beginning of value (line 3, column 1): ");
    }
}
