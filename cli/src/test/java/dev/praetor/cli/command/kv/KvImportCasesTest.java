package dev.praetor.cli.command.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the import cases that the web UI's tests also run. The case file describes its format. */
class KvImportCasesTest {

    private static final Pattern WRITE = Pattern.compile("PUT /v1/kv/([^? ]*)(?:\\?flags=(\\d+))? ?(.*)");

    /** Error patterns and the outcomes that they stand for. */
    private static final Map<String, String> ERRORS = Map.of(
            "Cannot unmarshal data: line (\\d+), column (\\d+): .*UTF-.*", "encoding $1:$2",
            "Cannot unmarshal data: .* \\(line (\\d+), column \\d+\\)", "syntax $1",
            "Cannot unmarshal data: json: cannot unmarshal .*", "type",
            "Error base 64 decoding value for key (.*): illegal .*", "base64 $1",
            ".*Key must not begin with a '/': (.*)", "slash $1",
            ".*\\(Missing key name\\)", "no-key");

    @TempDir
    private Path directory;

    static List<String> cases() throws IOException {
        return Files.readAllLines(Path.of("../agent/ui/src/text/keyFile.cases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void agreesWithTheWebUi(String line) throws IOException, URISyntaxException {
        String[] parts = line.split(" \\| ", -1);
        Path file = Files.write(directory.resolve("file"), unescape(parts[1]));
        try (FakeAgent agent = new FakeAgent().respond("PUT /v1/kv/", 400, "Missing key name")) {
            for (String entry : parts[0].split(" ", -1)) {
                String path = "/v1/kv/" + entry.split(":", -1)[0];
                agent.respond("PUT " + new URI(null, null, path, null).toASCIIString(), "true");
            }
            FakeAgent.CommandResult result =
                    agent.run("kv", "import", "-prefix=" + (parts.length > 2 ? parts[2] : ""), "@" + file);
            assertThat(
                            result.code() == 0
                                    ? stored(agent.requests())
                                    : outcome(result.error().strip()))
                    .isEqualTo(parts[0]);
        }
    }

    private static byte[] unescape(String file) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        String[] parts = file.split("%", -1);
        bytes.writeBytes(parts[0].getBytes(StandardCharsets.UTF_8));
        for (int i = 1; i < parts.length; i++) {
            bytes.write(Integer.parseInt(parts[i], 0, 2, 16));
            bytes.writeBytes(parts[i].substring(2).getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    private static String stored(List<String> requests) {
        Map<String, String> entries = new LinkedHashMap<>();
        for (String request : requests) {
            Matcher write = WRITE.matcher(request);
            assertThat(write.matches()).as(request).isTrue();
            String key = URLDecoder.decode(write.group(1), StandardCharsets.UTF_8);
            entries.put(key, " " + key + ":" + (write.group(2) == null ? "0" : write.group(2)) + ":" + write.group(3));
        }
        return "ok" + String.join("", entries.values());
    }

    private static String outcome(String error) {
        return ERRORS.entrySet().stream()
                .filter(known -> error.matches(known.getKey()))
                .map(known -> error.replaceFirst(known.getKey(), known.getValue()))
                .findFirst()
                .orElse(error);
    }
}
