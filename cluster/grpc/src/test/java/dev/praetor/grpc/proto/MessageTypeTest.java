package dev.praetor.grpc.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Struct;
import dev.praetor.base.protobuf.BadMessageException;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules of the codec. {@code DescriptorsTest} compares every declared message with Google's library. */
final class MessageTypeTest {

    private static final ProtoFile FILE = new ProtoFile("test.proto", "test");

    private record Sample(String userId, Duration ttl, List<String> tags, int unmapped, int size) {}

    private static MessageType<Sample> sample(Consumer<FieldTable> fields) {
        return FILE.message("Sample", Sample.class, fields);
    }

    private static final MessageType<Sample> SAMPLE = sample(fields -> fields.field(1, "user_id", Scalar.STRING)
            .field(2, "TTL", WellKnownTypes.DURATION)
            .repeated(3, "Labels", Scalar.STRING)
            .heldIn("tags")
            .nullable()
            .constant(4, "Version", Scalar.INT32, 7));

    @Test
    void absentFieldsGetTheirDefaults() {
        assertThat(SAMPLE.decode(new byte[0])).isEqualTo(new Sample("", Duration.ZERO, null, 0, 0));
    }

    @Test
    void writesConstants() {
        byte[] encoded = SAMPLE.encode(new Sample("a", Duration.ZERO, List.of(""), 5, 0));

        assertThat(HexFormat.of().formatHex(encoded)).isEqualTo("0a0161" + "1200" + "1a00" + "2007");
        assertThat(SAMPLE.decode(encoded)).isEqualTo(new Sample("a", Duration.ZERO, List.of(""), 0, 0));
    }

    @Test
    void mergesRepeatedOccurrencesOfAMessage() {
        Sample merged = SAMPLE.decode(HexFormat.of().parseHex("12020801" + "12021002"));

        assertThat(merged.ttl()).isEqualTo(Duration.ofSeconds(1, 2));
    }

    @Test
    void rejectsATableThatDoesNotMatchItsRecord() {
        assertThatThrownBy(sample(fields -> fields.field(1, "name", Scalar.STRING))::fields)
                .hasMessageEndingWith("has no component name of type String");
        assertThatThrownBy(sample(fields -> fields.field(1, "size", Scalar.INT64))::fields)
                .hasMessageEndingWith("has no component size of type long");
        assertThatThrownBy(
                        sample(fields -> fields.field(2, "size", Scalar.INT32).unused(2, "b", Scalar.BOOL))::fields)
                .hasMessageEndingWith("is out of order");
    }

    @ParameterizedTest
    @CsvSource({"PT1.5S, 1, 500000000", "PT-1.5S, -1, -500000000", "PT-2S, -2, 0"})
    void durationPartsHaveTheSameSign(Duration duration, long seconds, int nanos) {
        byte[] expected = com.google.protobuf.Duration.newBuilder()
                .setSeconds(seconds)
                .setNanos(nanos)
                .build()
                .toByteArray();

        assertThat(WellKnownTypes.DURATION.encode(duration)).isEqualTo(expected);
        assertThat(WellKnownTypes.DURATION.decode(expected)).isEqualTo(duration);
    }

    @Test
    void structKeepsDefaultValues() throws IOException {
        Map<String, Object> map = Map.of("zero", 0L, "empty", "", "no", false, "list", List.of(), "map", Map.of());
        Struct parsed = Struct.parseFrom(WellKnownTypes.STRUCT.encode(map));

        assertThat(parsed.getFieldsOrThrow("zero").hasNumberValue()).isTrue();
        assertThat(WellKnownTypes.STRUCT.decode(parsed.toByteArray())).isEqualTo(map);
    }

    @Test
    void limitsTheNestingOfMessages() {
        assertThat(WellKnownTypes.STRUCT.decode(WellKnownTypes.STRUCT.encode(nested(100))))
                .isEqualTo(nested(100));
        assertThatThrownBy(() -> WellKnownTypes.STRUCT.decode(WellKnownTypes.STRUCT.encode(nested(110))))
                .isInstanceOf(BadMessageException.class)
                .hasMessage("messages are nested more than 320 levels deep");
    }

    private static Map<String, Object> nested(int depth) {
        return depth == 0 ? Map.of() : Map.of("a", nested(depth - 1));
    }
}
