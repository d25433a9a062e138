package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.build.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

final class MessageBufferTest {

    private final MessageBuffer buffer = new MessageBuffer(100_000, "");

    MessageBufferTest() {
        buffer.skipLeadingField(1);
    }

    /** Feeds messages in frames of the given sizes, as a connection does. */
    private List<byte[]> receive(List<byte[]> messages, IntSupplier frameSizes) {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        messages.forEach(message -> wire.writeBytes(MessageWriter.frame(message)));
        ByteBuf all = Unpooled.wrappedBuffer(wire.toByteArray());
        List<byte[]> received = new ArrayList<>();
        while (all.isReadable()) {
            ByteBuf frame = all.readSlice(Math.min(all.readableBytes(), frameSizes.getAsInt()));
            while (frame.isReadable()) {
                assertThat(buffer.add(frame.readSlice(Math.min(frame.readableBytes(), buffer.missing()))))
                        .isNull();
                byte[] message = buffer.message();
                if (message != null) {
                    received.add(message);
                    buffer.clear();
                }
            }
        }
        assertThat(buffer.isEmpty()).isTrue();
        return received;
    }

    private static byte[] message(int leadingBytes, String rest) {
        return new MessageWriter()
                .bytes(1, new byte[leadingBytes])
                .string(2, rest)
                .toByteArray();
    }

    @Test
    void discardsTheLeadingField() {
        assertThat(receive(List.of(message(49_000, "ack"), message(3, "")), () -> 16_384))
                .containsExactly(message(0, "ack"), new byte[0]);
    }

    @Test
    void keepsTheOtherFieldsWhereverFramesEnd() {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 500; round++) {
            int leading = random.nextInt(1 << random.nextInt(16));
            String rest = "x".repeat(random.nextInt(4));
            byte[] sent = message(leading, rest);
            assertThat(receive(List.of(sent, sent), () -> 1 + random.nextInt(1 << random.nextInt(12))))
                    .hasSize(2)
                    .allSatisfy(received -> assertThat(received).isIn(sent, message(0, rest)));
        }
    }

    @Test
    void leavesMalformedAndLaterFieldsToTheDecoder() {
        byte[][] messages = {
            {0x0A},
            {0x0A, 5, 1},
            {0x0A, -1, -1, -1, 0x7F, 1},
            {0x0A, -1, -1, -1, -1, -1, 1},
            {0x08, 1},
            {0x12, 0, 0x0A, 1, 7}
        };
        assertThat(receive(List.of(messages), () -> 100)).containsExactly(messages);
    }
}
