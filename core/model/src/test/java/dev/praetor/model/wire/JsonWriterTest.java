package dev.praetor.model.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.HealthCheckDefinition;
import dev.praetor.model.catalog.HealthCheckDefinitionBuilder;
import dev.praetor.model.catalog.HealthCheckDefinitionCodec;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.catalog.NodeServicesCodec;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.request.RaftIndex;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output matches Go's {@code encoding/json}. The records were compared byte for byte with Consul's output. */
class JsonWriterTest {

    @Test
    void printsAServiceAsConsulDoes() {
        String json = json(
                new NodeServiceBuilder()
                        .id("web2")
                        .service("web")
                        .tags(List.of())
                        .weights(new Weights(1, 1))
                        .raftIndex(new RaftIndex(46, 47))
                        .build(),
                NodeServiceCodec.INSTANCE);
        assertThat(json)
                .isEqualTo("{\"ID\":\"web2\",\"Service\":\"web\",\"Tags\":[],\"Address\":\"\",\"Meta\":null,"
                        + "\"Weights\":{\"Passing\":1,\"Warning\":1},\"EnableTagOverride\":false,"
                        + "\"Proxy\":{\"Mode\":\"\",\"MeshGateway\":{},\"Expose\":{}},\"Connect\":{},\"PeerName\":\"\","
                        + "\"CreateIndex\":46,\"ModifyIndex\":47}");
    }

    /** Durations come first, as strings. The TTL comes last, in nanoseconds (http-api.md 3.5). */
    @Test
    void printsTheDurationsOfADefinitionAsConsulDoes() {
        HealthCheckDefinition definition = new HealthCheckDefinitionBuilder()
                .http("http://x")
                .interval(Duration.ofSeconds(-5))
                .outputMaxSize(10)
                .timeout(Duration.ofNanos(1_500))
                .deregisterCriticalServiceAfter(Duration.ofHours(1))
                .ttl(Duration.ofSeconds(30))
                .build();
        assertThat(json(definition, HealthCheckDefinitionCodec.INSTANCE))
                .isEqualTo(
                        "{\"Interval\":\"-5s\",\"OutputMaxSize\":10,\"Timeout\":\"1.5µs\",\"DeregisterCriticalServiceAfter\":\"1h0m0s\","
                                + "\"HTTP\":\"http://x\",\"TTL\":30000000000}");
    }

    @Test
    void printsUnknownNodesAsNulls() {
        assertThat(json(NodeServicesCodec.ZERO, NodeServicesCodec.INSTANCE))
                .isEqualTo("{\"Node\":null,\"Services\":null}");
    }

    @Test
    void printsBinaryKeysAndEmptyValues() {
        Bytes key = Bytes.wrap(HexFormat.of().parseHex("ff803ce282e280a8"));
        DirEntry entry = new DirEntry(0, key, -1, Bytes.EMPTY, "", new RaftIndex(1, 2));
        assertThat(json(entry, DirEntryCodec.INSTANCE))
                .isEqualTo("{\"LockIndex\":0,\"Key\":\"\\ufffd\\ufffd\\u003c\\ufffd\\ufffd\\u2028\","
                        + "\"Flags\":18446744073709551615,\"Value\":null,\"CreateIndex\":1,\"ModifyIndex\":2}");
    }

    @Test
    void escapesHtmlCharacters() {
        assertThat(json("<&>\"\\\u2028\u2029\b\f\n\r\t\u0001\u007fé😀\ufffd", Codecs.STRING))
                .isEqualTo("\"\\u003c\\u0026\\u003e\\\"\\\\\\u2028\\u2029\\b\\f\\n\\r\\t\\u0001\u007fé😀\ufffd\"");
        assertThat(json("\ud800", Codecs.STRING)).isEqualTo("\"\\ufffd\"");
    }

    @Test
    void sortsKeysByTheirBytes() {
        Map<String, Integer> map = Map.of("b", 1, "a", 2, "\ufffd", 3, "😀", 4);
        assertThat(json(map, Codecs.map(Codecs.INT))).isEqualTo("{\"a\":2,\"b\":1,\"\ufffd\":3,\"😀\":4}");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "-0.0, -0",
        "5.0, 5",
        "1.5, 1.5",
        "1e20, 100000000000000000000",
        "1e21, 1e+21",
        "1e25, 1e+25",
        "1e-6, 0.000001",
        "1e-7, 1e-7",
        "-1.5e-7, -1.5e-7",
        "1.7976931348623157e308, 1.7976931348623157e+308",
        "5e-324, 5e-324",
        "123456789012, 123456789012"
    })
    void printsFloatsAsGo(double value, String text) {
        assertThat(json(value, Codecs.FLOAT64)).isEqualTo(text);
    }

    @Test
    void indentsDeepNestingAndLeavesScalarsAlone() {
        StringBuilder expected = new StringBuilder();
        for (int depth = 0; depth < 40; depth++) {
            expected.append(" ".repeat(depth)).append("[\n");
        }
        expected.append(" ".repeat(40)).append("\"\\\\\"");
        for (int depth = 39; depth >= 0; depth--) {
            expected.append('\n').append(" ".repeat(depth)).append(']');
        }

        assertThat(indent("[".repeat(40) + "\"\\\\\"" + "]".repeat(40))).isEqualTo(expected.toString());
        for (String scalar : List.of("", "null", "-1.5e3", "\"a:b\"", "[]", "{}")) {
            assertThat(indent(scalar)).isEqualTo(scalar);
        }
    }

    @Test
    void indentsAroundAnyString() {
        Random random = new Random(Seed.VALUE);
        List<String> pieces = List.of("a", "!", "#", "[", "]", "{", ",", ":", "\\\"", "\\\\", "\\n", "é", "¢", "ܢ");
        for (int round = 0; round < 5000; round++) {
            String text = random.ints(random.nextInt(30), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining("", "\"", "\""));

            assertThat(indent(text)).isEqualTo(text);
            assertThat(indent("{%1$s:[%1$s,1]}".formatted(text)))
                    .isEqualTo("{\n %1$s: [\n  %1$s,\n  1\n ]\n}".formatted(text));
        }
    }

    @Test
    void indentingWhileWritingEqualsIndentingAfterward() {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 2000; round++) {
            long seed = random.nextLong();
            Consumer<JsonWriter> document = out -> writeRandom(out, new Random(seed), 6);
            int spaces = 1 + round % 4;

            assertThat(JsonWriter.encode(document, spaces))
                    .as("seed %d", seed)
                    .isEqualTo(JsonWriter.indent(JsonWriter.encode(document), " ".repeat(spaces)));
        }
    }

    /** A fresh thread has a small buffer, so each value crosses the end of that buffer at some offset. */
    @Test
    void indentsAcrossTheEndOfTheBuffer() throws Exception {
        for (int padding = 900; padding < 1030; padding++) {
            List<Object> value = List.of("x".repeat(padding), Map.of("key", List.of(Long.MIN_VALUE, "<é>", Map.of())));
            FutureTask<byte[]> indented = new FutureTask<>(() -> JsonWriter.encode(out -> out.any(value), 4));
            Thread.ofVirtual().start(indented);

            assertThat(indented.get()).isEqualTo(JsonWriter.indent(JsonWriter.encode(out -> out.any(value)), "    "));
        }
    }

    private static void writeRandom(JsonWriter out, Random random, int levels) {
        switch (random.nextInt(levels == 0 ? 6 : 14)) {
            case 0 -> out.nullValue();
            case 1 -> out.uint64(random.nextLong());
            case 2 -> out.string("{é\":,<".repeat(random.nextInt(4)));
            case 3 -> out.rawString(Bytes.of("[a\n".repeat(random.nextInt(4))));
            case 4 -> out.bytes(Bytes.wrap(new byte[random.nextInt(9)]));
            case 5 -> out.float64(random.nextDouble());
            case 6 -> out.raw(JsonWriter.encode(inner -> writeRandom(inner, random, levels - 1)));
            case 7, 8, 9 -> {
                out.beginArray();
                for (int items = random.nextInt(5); items > 0; items--) {
                    writeRandom(out, random, levels - 1);
                }
                out.endArray();
            }
            default -> {
                out.beginObject();
                for (int fields = random.nextInt(5); fields > 0; fields--) {
                    if (random.nextBoolean()) {
                        out.key("Field" + fields);
                    } else {
                        out.mapKey("<é" + fields);
                    }
                    writeRandom(out, random, levels - 1);
                }
                out.endObject();
            }
        }
    }

    private static String indent(String json) {
        return new String(JsonWriter.indent(json.getBytes(StandardCharsets.UTF_8), " "), StandardCharsets.UTF_8);
    }

    @Test
    void indentsAsGo() {
        byte[] json = "{\"a\":[],\"b\":{},\"c\":[1,{\"d\":\"x:,{[\\\"\"}]}".getBytes(StandardCharsets.UTF_8);
        assertThat(new String(JsonWriter.indent(json, "  "), StandardCharsets.UTF_8))
                .isEqualTo("{\n"
                        + "  \"a\": [],\n"
                        + "  \"b\": {},\n"
                        + "  \"c\": [\n"
                        + "    1,\n"
                        + "    {\n"
                        + "      \"d\": \"x:,{[\\\"\"\n"
                        + "    }\n"
                        + "  ]\n"
                        + "}");
    }

    private static <T> String json(T value, Codec<T> codec) {
        return new String(JsonWriter.encode(value, codec), StandardCharsets.UTF_8);
    }
}
