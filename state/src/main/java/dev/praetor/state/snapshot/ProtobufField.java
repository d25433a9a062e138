package dev.praetor.state.snapshot;

import dev.praetor.model.wire.MsgpackException;
import java.util.Arrays;

/** Extracts a field from a protobuf message without its schema (see protobuf's encoding guide). */
final class ProtobufField {

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int BYTES = 2;
    private static final int FIXED32 = 5;

    private final byte[] message;
    private int position;

    private ProtobufField(byte[] message) {
        this.message = message;
    }

    /**
     * Returns the first length-delimited field with this number, or an empty array.
     *
     * @throws MsgpackException if the message is malformed
     */
    static byte[] first(byte[] message, int number) {
        return new ProtobufField(message).find(number);
    }

    private byte[] find(int number) {
        while (position < message.length) {
            long tag = varint();
            int wireType = (int) tag & 7;
            int length = length(wireType);
            if (wireType == BYTES && tag >>> 3 == number) {
                return Arrays.copyOfRange(message, position, position + length);
            }
            position += length;
        }
        return new byte[0];
    }

    /** Returns the length of the current value. A varint is consumed immediately and has length 0. */
    private int length(int wireType) {
        long length = switch (wireType) {
            case VARINT -> {
                varint();
                yield 0;
            }
            case FIXED64 -> Long.BYTES;
            case FIXED32 -> Integer.BYTES;
            case BYTES -> varint();
            default -> throw malformed();
        };
        if (length < 0 || length > message.length - position) {
            throw malformed();
        }
        return (int) length;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (position >= message.length) {
                throw malformed();
            }
            byte part = message[position++];
            value |= (part & 0x7fL) << shift;
            if (part >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private static MsgpackException malformed() {
        return new MsgpackException("proto: cannot parse invalid wire-format data");
    }
}
