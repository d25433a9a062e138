package dev.praetor.bench.load;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the length-delimited fields of protobuf messages. */
final class Protobuf {

    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;

    private Protobuf() {}

    static byte[] field(int number, String text) {
        return field(number, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a field whose number is below 16 and whose value is the concatenation of the parts. */
    static byte[] field(int number, byte[]... parts) {
        byte[] value = concat(parts);
        ByteArrayOutputStream field = new ByteArrayOutputStream();
        field.write(number << 3 | LENGTH_DELIMITED);
        int length = value.length;
        for (; length > 0x7F; length >>>= 7) {
            field.write(length & 0x7F | 0x80);
        }
        field.write(length);
        field.writeBytes(value);
        return field.toByteArray();
    }

    static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /** Returns the values of a field. The message must not have fixed-size fields. */
    static List<byte[]> values(byte[] message, int number) {
        List<byte[]> values = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(message);
        while (in.hasRemaining()) {
            int tag = varint(in);
            int length = varint(in);
            if ((tag & 7) != VARINT) {
                byte[] value = new byte[length];
                in.get(value);
                if (tag >>> 3 == number) {
                    values.add(value);
                }
            }
        }
        return values;
    }

    /** Returns the value of a string field that must be present. */
    static String text(byte[] message, int number) {
        return new String(values(message, number).getFirst(), StandardCharsets.UTF_8);
    }

    private static int varint(ByteBuffer in) {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
