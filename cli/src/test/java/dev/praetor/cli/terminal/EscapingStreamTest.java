package dev.praetor.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.CommandLine;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EscapingStreamTest {

    private static final String TITLE = "\u001b]0;owned\u0007";

    private static String runOnTty(DevAgent agent, String... arguments) {
        ByteArrayOutputStream tty = new ByteArrayOutputStream();
        EscapingStream stream = new EscapingStream(tty);
        CommandLine.run(
                List.of(arguments),
                new Terminal(
                        InputStream.nullInputStream(), stream, stream, Map.of("CONSUL_HTTP_ADDR", agent.address())));
        return tty.toString(UTF_8);
    }

    @Test
    void escapesControlCharactersButKeepsTextAndLayout() {
        ByteArrayOutputStream tty = new ByteArrayOutputStream();
        EscapingStream stream = new EscapingStream(tty);

        stream.print("é😀\t\"\\\r\n" + TITLE + "\r\b" + (char) 0x9b + (char) 0x202e + "\n");
        stream.write(0x9b);

        assertThat(tty.toString(UTF_8)).isEqualTo("é😀\t\"\\\r\n\\x1b]0;owned\\a\\r\\b\\u009b\\u202e\n\ufffd");
    }

    @Test
    void doesNotSplitCharactersInLongText() {
        ByteArrayOutputStream tty = new ByteArrayOutputStream();
        String text = "a日😀".repeat(10_000);

        new EscapingStream(tty).print(text);

        assertThat(tty.toString(UTF_8)).isEqualTo(text);
    }

    @Test
    void quotesNamesOnATerminalAndKeepsValuesAndPipedOutputExact() {
        try (DevAgent agent = DevAgent.start("disable_http_unprintable_char_filter = true")) {
            agent.put("/v1/kv/k%1B%0Ax", TITLE);
            agent.put("/v1/catalog/register", """
                {"Node": "n\\u001b[2J", "Address": "10.0.0.1", "Service": {"Service": "s\\u001b[2J", "Tags": ["t\\n"]}}
                """);

            assertThat(runOnTty(agent, "kv", "get", "-keys")).isEqualTo("\"k\\x1b\\nx\"\n");
            assertThat(runOnTty(agent, "kv", "get", "-recurse")).isEqualTo("\"k\\x1b\\nx\":" + TITLE + "\n");
            assertThat(runOnTty(agent, "kv", "get", "k\u001b\nx")).isEqualTo(TITLE + "\n");
            assertThat(runOnTty(agent, "catalog", "nodes")).contains("\"n\\x1b[2J\"");
            assertThat(runOnTty(agent, "catalog", "services")).contains("\"s\\x1b[2J\"\n");
            assertThat(runOnTty(agent, "catalog", "services", "-tags")).contains("\"s\\x1b[2J\"", "\"t\\n\"");
            assertThat(Run.of(agent.address(), "kv", "get", "-keys").out()).isEqualTo("k\u001b\nx\n");
        }
    }
}
