package dev.praetor.grpc.proto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.protobuf.WireType;
import dev.praetor.build.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the protobuf encoding against Google's library. */
final class MessageWriterTest {

    private static final long SEED = Seed.VALUE;

    private final SplittableRandom random = new SplittableRandom(SEED);

    /** Builds the expected random message with our writer and with the library. */
    private UnknownFieldSet fill(MessageWriter out, int depth) {
        UnknownFieldSet.Builder expected = UnknownFieldSet.newBuilder();
        for (int count = random.nextInt(6); count > 0; count--) {
            int field = 1 + random.nextInt(random.nextBoolean() ? 20 : 100_000);
            UnknownFieldSet.Field.Builder value = UnknownFieldSet.Field.newBuilder();
            switch (random.nextInt(depth > 4 ? 3 : 5)) {
                case 0 -> {
                    long number = random.nextLong() >> random.nextInt(64);
                    out.oneOf(field, number);
                    value.addVarint(number);
                }
                case 1 -> {
                    double number = random.nextDouble();
                    out.oneOf(field, number);
                    value.addFixed64(Double.doubleToRawLongBits(number));
                }
                case 2 -> {
                    String text = "ä".repeat(random.nextInt(200));
                    out.oneOf(field, text);
                    value.addLengthDelimited(ByteString.copyFromUtf8(text));
                }
                default ->
                    out.message(
                            field,
                            value,
                            (inner, into) -> into.addLengthDelimited(
                                    fill(inner, depth + 1).toByteString()));
            }
            expected.mergeField(field, value.build());
        }
        return expected.build();
    }

    @Test
    void libraryParsesOurOutput() throws IOException {
        for (int round = 0; round < 2000; round++) {
            MessageWriter out = new MessageWriter();
            UnknownFieldSet expected = fill(out, 0);
            UnknownFieldSet read = UnknownFieldSet.parseFrom(out.toByteArray());
            // Compare as text, which also orders the fields of nested messages.
            assertThat(read).as("seed %s, round %s", SEED, round).hasToString(expected.toString());
        }
    }

    @Test
    void omitsDefaultValues() {
        MessageWriter out = new MessageWriter();
        out.string(1, "").number(2, 0).bool(3, false).bytes(4, new byte[0]);
        assertThat(out.toByteArray()).isEmpty();
        assertThat(out.message(1, "", (_, _) -> {}).toByteArray()).containsExactly(10, 0);
    }

    @Test
    void parsesLibraryOutput() throws IOException {
        byte[] bytes = new byte[200];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeFixed32(1, 7);
        out.writeString(2, "skipped");
        out.writeString(3, "ä");
        out.writeUInt64(4, -1);
        out.writeBool(5, true);
        out.writeByteArray(6, new byte[] {8, 1});
        out.writeDouble(7, 1);
        MessageReader in = MessageReader.unmetered(Arrays.copyOf(bytes, out.getTotalBytesWritten()));
        assertThat(in.next()).isEqualTo(1);
        assertThat(in.next()).isEqualTo(2);
        assertThat(in.next()).isEqualTo(3);
        assertThat(in.string()).isEqualTo("ä");
        assertThat(in.next()).isEqualTo(4);
        assertThat(in.number()).isEqualTo(-1);
        assertThat(in.next()).isEqualTo(5);
        assertThat(in.bool()).isTrue();
        assertThat(in.next()).isEqualTo(6);
        MessageReader inner = in.message();
        assertThat(inner.next()).isEqualTo(1);
        assertThat(inner.number()).isEqualTo(1);
        assertThat(inner.next()).isZero();
        assertThat(in.next()).isEqualTo(7);
        assertThat(in.next()).isZero();
    }

    /** The library accepts overlong tags. Go's implementation and ours do not. */
    @Test
    void rejectsRandomBytesThatTheLibraryRejects() {
        for (int round = 0; round < 100_000; round++) {
            byte[] noise = new byte[random.nextInt(12)];
            random.nextBytes(noise);
            if (isReadableByUs(noise)) {
                assertThat(isReadableByLibrary(noise))
                        .as("seed %s, round %s: %s", SEED, round, HexFormat.of().formatHex(noise))
                        .isTrue();
            }
        }
    }

    private static boolean isReadableByUs(byte[] bytes) {
        MessageReader in = MessageReader.unmetered(bytes);
        try {
            while (in.next() != 0) {
                // Skip every value.
            }
            return true;
        } catch (BadMessageException rejected) {
            return false;
        }
    }

    private static boolean isReadableByLibrary(byte[] bytes) {
        try {
            return UnknownFieldSet.parseFrom(bytes) != null;
        } catch (IOException rejected) {
            return false;
        }
    }

    @Test
    void rejectsWrongWireType() {
        MessageReader in = MessageReader.unmetered(new byte[] {8, 1});
        assertThat(in.next()).isEqualTo(1);
        assertThatThrownBy(in::string).isInstanceOf(BadMessageException.class);
    }

    @Test
    void numbersOfEveryWidthMatchTheLibrary() throws IOException {
        SplittableRandom random = new SplittableRandom(Seed.VALUE);
        for (int round = 0; round < 20; round++) {
            long[] values = random.longs(random.nextInt(1, 2000))
                    .map(value -> value >>> random.nextInt(64))
                    .toArray();
            int field = random.nextInt(1, 1 << 29);
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            CodedOutputStream library = CodedOutputStream.newInstance(packed);
            // The buffer has no spare capacity, so a write that reserves too little fails.
            MessageWriter out = new MessageWriter(0, (_, needed) -> (int) needed);
            int start = out.beginMessage(field);
            for (long value : values) {
                library.writeUInt64NoTag(value);
                library.writeFixed32NoTag((int) value);
                library.writeFixed64NoTag(value);
                out.bits(WireType.VARINT, value);
                out.bits(WireType.FIXED32, value);
                out.bits(WireType.FIXED64, value);
            }
            out.endMessage(start);
            library.flush();
            byte[] expected = UnknownFieldSet.newBuilder()
                    .mergeLengthDelimitedField(field, ByteString.copyFrom(packed.toByteArray()))
                    .build()
                    .toByteArray();
            assertThat(out.toByteArray()).isEqualTo(expected);

            MessageReader in = MessageReader.unmetered(expected);
            assertThat(in.next()).isEqualTo(field);
            assertThat(in.peekLength()).isEqualTo(packed.size());
            MessageReader elements = in.message();
            for (long value : values) {
                assertThat(elements.bits(WireType.VARINT)).isEqualTo(value);
                assertThat(elements.bits(WireType.FIXED32)).isEqualTo(value << 32 >> 32);
                assertThat(elements.bits(WireType.FIXED64)).isEqualTo(value);
            }
            assertThat(elements.remaining()).isZero();
        }
    }
}
