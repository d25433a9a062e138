package dev.praetor.grpc.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class MessageBudgetTest {
    /** Reads a message field with a struct that has this many empty entries. */
    private static Object readStruct(int entries) {
        byte[] message = HexFormat.of().parseHex("0a%02x".formatted(2 * entries) + "0a00".repeat(entries));
        MessageReader in = MeteredReader.of(message, 1000);
        in.next();
        return WellKnownTypes.STRUCT.read(in, null);
    }

    @Test
    void nestedMessagesShareOneBudget() {
        assertThat(readStruct(6)).isNotNull();
        assertThatThrownBy(() -> readStruct(60))
                .isInstanceOf(BadMessageException.class)
                .hasMessageStartingWith("decoding the message needs more than the limit of 1000 bytes");
    }
}
