package dev.praetor.grpc.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.protobuf.BadMessageException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageReaderTest {

    /** Field 1 with the string "a", then field 2 with the number 7. */
    private static final String KNOWN = "0a0161" + "1007";

    private record Pair(String text, long number) {}

    private static final MessageType<Pair> PAIR = new ProtoFile("test.proto", "test")
            .message(
                    "Pair",
                    Pair.class,
                    fields -> fields.field(1, "text", Scalar.STRING).field(2, "number", Scalar.INT64));

    private static String read(String hex) {
        Pair pair = PAIR.decode(HexFormat.of().parseHex(hex));
        return pair.text() + pair.number();
    }

    @ParameterizedTest
    @ValueSource(strings = {"7b7c", "7b10017c", "7b730a0162747c", "0b0c", "0805", "120100", "1501020304"})
    void skipsGroupsAndFieldsOfAnotherWireType(String unknown) {
        assertThat(read(unknown + KNOWN)).isEqualTo("a7");
        assertThat(read(KNOWN + unknown)).isEqualTo("a7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"7b", "7c", "7b74", "7b737c74", "7e", "7f"})
    void rejectsUnbalancedGroupsAndUndefinedWireTypes(String malformed) {
        assertThatThrownBy(() -> read(KNOWN + malformed)).isInstanceOf(BadMessageException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 16_000})
    void limitsTheNestingOfGroups(int depth) {
        assertThatThrownBy(() -> read("7b".repeat(depth) + "7c".repeat(depth)))
                .hasMessage("groups are nested more than 100 levels deep");
    }
}
