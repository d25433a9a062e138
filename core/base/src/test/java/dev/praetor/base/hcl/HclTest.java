package dev.praetor.base.hcl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers what MeasuredHclTest does not: whole files, limits and adversarial input. */
class HclTest {

    private static final String SAMPLE_CONFIG = """
        # A server
        datacenter = "east-1"        // in lower case
        server     = true
        /* ports
           of clients */
        ports { http = 8500, https = -1 }
        retry_join = ["10.0.0.1", "10.0.0.2",]
        services {
          name = "web"
          tags = ["a", "b"]
          check { args = ["/bin/sh", "-c", "exit ${STATUS}"], interval = "10s" }
        }
        services {
          name = "db"
          meta = { "with-dash" = "x", text = <<-END
            two
              lines
            END
          }
          weights { passing = 0x0a, warning = 1 }
        }
        limits { rpc_rate = 1.5e2 }
        connect { ca_config "vault" "inner" { address = "\\u00e9\\t\\"" } }
        """;

    private static Map<String, Object> parse(String text) throws HclException {
        return Hcl.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsAWholeFile() throws HclException {
        assertThat(parse(SAMPLE_CONFIG))
                .isEqualTo(Map.of(
                        "datacenter", "east-1",
                        "server", true,
                        "ports", List.of(Map.of("http", 8500L, "https", -1L)),
                        "retry_join", List.of("10.0.0.1", "10.0.0.2"),
                        "services",
                                List.of(
                                        Map.of(
                                                "name", "web",
                                                "tags", List.of("a", "b"),
                                                "check",
                                                        List.of(Map.of(
                                                                "args",
                                                                List.of("/bin/sh", "-c", "exit ${STATUS}"),
                                                                "interval",
                                                                "10s"))),
                                        Map.of(
                                                "name", "db",
                                                "meta",
                                                        List.of(Map.of(
                                                                "with-dash", "x",
                                                                "text", "two\n  lines\n")),
                                                "weights", List.of(Map.of("passing", 10L, "warning", 1L)))),
                        "limits", List.of(Map.of("rpc_rate", 150.0)),
                        "connect",
                                List.of(Map.of(
                                        "ca_config",
                                        List.of(Map.of(
                                                "vault",
                                                List.of(Map.of("inner", List.of(Map.of("address", "é\t\""))))))))));
    }

    @Test
    void readsLinesThatEndWithCarriageReturnsAlone() throws HclException {
        assertThat(parse("# A server\rnode_name = \"a\"\rserver = true\r"))
                .isEqualTo(Map.of("node_name", "a", "server", true));
    }

    @Test
    void decodesEscapedSurrogatePairs() throws HclException {
        assertThat(parse("{\"a\": \"\\ud83d\\ude00 \\ud83d\"}")).containsEntry("a", "😀 \ufffd");
    }

    /** Misplaced JSON tokens are rejected with their position, whereas Consul drops the rest of the input. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '%',
            quoteCharacter = '^',
            value = {
                "{\"a\": {\"b\": 1~\"c\": 2}}%a comma is missing before \"c\" (line 2, column 1)",
                "{\"a\": 1~~\"b\": 2}%a comma is missing before \"b\" (line 3, column 1)",
                "{\"a\": {\"b\": 1},~\"c\": 2%a closing brace is missing for the object that begins (line 1, column 1)",
                "{\"a\": {~\"b\": 1%a closing brace is missing for the object that begins (line 1, column 7)",
                "{\"a\": 1},~\"b\": 2}%unexpected closing brace before \"b\" (line 2, column 1)",
                "{\"a\": 1} x%1:11: illegal char",
                "{\"a\"}%expected: STRING got: RBRACE (line 1, column 5)",
                "{\"a\": }%Expected object value, got unknown token: 1:7 RBRACE } (line 1, column 7)",
                "{\"a\": [[1], 2]}%a list in a list must be its only element, got: COMMA (line 1, column 11)",
            })
    void rejectsJsonThatWouldBePartlyIgnored(String text, String message) {
        assertThatThrownBy(() -> parse(text.replace('~', '\n')))
                .isInstanceOf(HclException.class)
                .hasMessage(message);
    }

    @Test
    void acceptsExtraCommasAndBracesInJson() throws HclException {
        assertThat(parse("{\"a\": 1, \"b\": [1, 2,],},}")).isEqualTo(Map.of("a", 1L, "b", List.of(1L, 2L)));
        assertThat(parse("{\"a\": [[1]], \"b\": 2}")).isEqualTo(Map.of("a", List.of(1L), "b", 2L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '%',
            quoteCharacter = '^',
            value = {
                "data_dir = /opt/consul%At 1:12: expected '/' for comment; strings need double quotes: \"/opt/consul\"",
                "node_name = web-1 # x%At 1:13: Unknown token: 1:13 IDENT web-1; strings need double quotes: \"web-1\"",
                "node_name = 'web'%At 1:13: illegal char; strings need double quotes: \"web\"",
                "bind_addr = 10.0.0.5%At 1:17: expected: IDENT | STRING | ASSIGN | LBRACE got: FLOAT; strings need"
                        + " double quotes: \"10.0.0.5\"",
                "node_name =%At 1:12: no value for the key node_name",
                "server = true }%At 1:15: expected: IDENT | STRING | ASSIGN | LBRACE got: RBRACE",
            })
    void suggestsQuotesForUnquotedStrings(String text, String message) {
        assertThatThrownBy(() -> parse(text)).isInstanceOf(HclException.class).hasMessage(message);
    }

    @Test
    void limitsDepthAndLength() {
        for (String open : new String[] {"a {", "a = [{", "a = {"}) {
            assertThatThrownBy(() -> parse(open.repeat(100_000)))
                    .isInstanceOf(HclException.class)
                    .hasMessageContaining("nested more than 200 levels deep");
        }
        assertThatThrownBy(() -> parse("a=" + "[".repeat(100_000)))
                .hasMessageContaining("nested more than 200 levels deep");
        assertThatThrownBy(() -> parse("{\"a\":".repeat(100_000)))
                .hasMessageContaining("nested more than 200 levels deep");
        assertThatThrownBy(() -> parse("a ".repeat(100_000) + "{}"))
                .hasMessageContaining("more than 200 consecutive keys");
        assertThatThrownBy(() -> parse("{" + "\"a\" ".repeat(100_000) + ":1}"))
                .hasMessageContaining("more than 200 consecutive keys");
        assertThatThrownBy(() -> Hcl.parse(new byte[Hcl.MAX_LENGTH + 1])).hasMessage("longer than 16777216 bytes");
    }

    /** Repeated labeled blocks, appended lists and long heredocs parse in linear time. */
    @Test
    void parsesManyRepeatedItems() throws HclException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 50_000; i++) {
            text.append("block \"b").append(i).append("\" { n = ").append(i).append(" }\nlist = [1]\n");
        }
        Map<String, Object> tree = parse(text.toString());
        assertThat((List<?>) tree.get("block")).hasSize(50_000);
        assertThat((List<?>) tree.get("list")).hasSize(50_000);
        parse("a = <<END\n" + "line\n".repeat(200_000) + "END\n");
    }

    @Test
    void survivesAnyBytes() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        byte[] alphabet = "ab\"\"{}[]=,:.<<-E\n\n \t\\$#/*0189xe+tru\u00e9'".getBytes(StandardCharsets.UTF_8);
        for (int round = 0; round < 40_000; round++) {
            byte[] text = new byte[random.nextInt(60)];
            for (int i = 0; i < text.length; i++) {
                text[i] = random.nextInt(40) == 0 ? (byte) random.nextInt() : alphabet[random.nextInt(alphabet.length)];
            }
            if (random.nextInt(3) == 0 && text.length > 0) {
                text[0] = '{';
            }
            assertParsesOrRejects(text, seed);
        }
    }

    @Test
    void readsAHeredocWithoutAFinalNewline() throws HclException {
        for (String text : List.of("a = <<E\nx\nE", "a = <<-E\n  x\n  E", "a = <<E\r\nx\r\nE", "a = <<E\r\nx\r\nE\r")) {
            assertThat(Hcl.parse(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(Map.of("a", "x\n"));
        }
    }

    @Test
    void survivesDamagedFiles() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        byte[] original = SAMPLE_CONFIG.getBytes(StandardCharsets.UTF_8);
        for (int round = 0; round < 10_000; round++) {
            byte[] text = original.clone();
            for (int i = random.nextInt(4); i >= 0; i--) {
                int at = random.nextInt(text.length);
                text[at] = random.nextBoolean() ? original[random.nextInt(original.length)] : (byte) random.nextInt();
            }
            assertParsesOrRejects(text, seed);
        }
    }

    private static void assertParsesOrRejects(byte[] text, long seed) {
        try {
            assertThat(Hcl.parse(text)).as("seed %d", seed).isNotNull();
        } catch (HclException rejected) {
            assertThat(rejected.text()).as("seed %d", seed).isNotEmpty();
        }
    }
}
