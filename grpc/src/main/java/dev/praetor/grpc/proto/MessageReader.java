package dev.praetor.grpc.proto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Reads the fields of a protobuf message in order. Call {@link #next}, then one of the value methods. A field whose
 * value is not read is skipped.
 *
 * <p>Protobuf treats a known field with an unexpected wire type as an unknown field. The methods that take the field's
 * previous value follow that rule; the others throw {@link BadMessageException}. Not thread-safe.
 */
public final class MessageReader {

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int LENGTH = 2;
    private static final int START_GROUP = 3;
    private static final int END_GROUP = 4;
    private static final int FIXED32 = 5;

    private static final int MAX_GROUP_DEPTH = 100;

    private final byte[] bytes;
    private final int end;
    private int position;
    private int field;
    private int type;
    private boolean pending;

    public MessageReader(byte[] message) {
        this(message, 0, message.length);
    }

    private MessageReader(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.position = start;
        this.end = end;
    }

    /**
     * Advances to the next field.
     *
     * @return the field number, or 0 at the end of the message
     * @throws BadMessageException if the message is malformed
     */
    public int next() {
        if (pending) {
            pending = false;
            skip(0);
        }
        if (position == end) {
            return 0;
        }
        readTag();
        pending = true;
        return field;
    }

    private void readTag() {
        long tag = varint();
        long number = tag >>> 3;
        if (number == 0 || number > 0x1FFF_FFFF) {
            throw new BadMessageException("illegal tag " + tag);
        }
        type = (int) tag & 7;
        field = (int) number;
    }

    /** Returns the number of bytes that have not been read. */
    public int remaining() {
        return end - position;
    }

    /** Calls {@code each} with every field number. Values that it does not read are skipped. */
    public void fields(IntConsumer each) {
        while (next() != 0) {
            each.accept(field);
        }
    }

    /** Reads a double field. */
    public double decimal() {
        take(FIXED64);
        int start = position;
        skipBytes(Long.BYTES);
        long bits = 0;
        for (int at = position - 1; at >= start; at--) {
            bits = bits << Byte.SIZE | bytes[at] & 0xFF;
        }
        return Double.longBitsToDouble(bits);
    }

    /** Reads an integer or enum field. */
    public long number() {
        take(VARINT);
        return varint();
    }

    public boolean flag() {
        return number() != 0;
    }

    /** Returns the field's value, or {@code previous} if the field has another wire type. */
    public long numberOr(long previous) {
        return type == VARINT ? number() : previous;
    }

    /** Returns the field's value, or {@code previous} if the field has another wire type. */
    public boolean flagOr(boolean previous) {
        return type == VARINT ? flag() : previous;
    }

    /** Returns the field's value, or {@code previous} if the field has another wire type. */
    public String textOr(String previous) {
        return isDelimited() ? text() : previous;
    }

    /** Returns the field's value, or {@code previous} if the field has another wire type. */
    public byte[] bytesOr(byte[] previous) {
        return isDelimited() ? bytes() : previous;
    }

    /** Whether the field has the wire type of strings, bytes and messages. */
    public boolean isDelimited() {
        return type == LENGTH;
    }

    public String text() {
        take(LENGTH);
        int length = length();
        position += length;
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    public byte[] bytes() {
        take(LENGTH);
        int length = length();
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Returns a reader for a nested message. */
    public MessageReader message() {
        take(LENGTH);
        int length = length();
        position += length;
        return new MessageReader(bytes, position - length, position);
    }

    /** Reads this message as an entry of a {@code map<string, string>} and adds it to the map. */
    public void entryInto(Map<String, String> map) {
        String key = "";
        String value = "";
        while (next() != 0) {
            switch (field) {
                case 1 -> key = textOr(key);
                case 2 -> value = textOr(value);
                default -> {}
            }
        }
        map.put(key, value);
    }

    /** Returns an exception for a message that is well-formed but invalid. */
    public BadMessageException refused(String reason) {
        return new BadMessageException(reason);
    }

    private void take(int wanted) {
        if (type != wanted) {
            throw new BadMessageException("unexpected wire type " + type + ", expected " + wanted);
        }
        pending = false;
    }

    private void skip(int depth) {
        switch (type) {
            case VARINT -> varint();
            case FIXED64 -> skipBytes(Long.BYTES);
            case LENGTH -> skipBytes(length());
            case FIXED32 -> skipBytes(Integer.BYTES);
            case START_GROUP -> skipGroup(depth + 1);
            case END_GROUP -> throw new BadMessageException("unexpected end of group " + field);
            default -> throw new BadMessageException("invalid wire type " + type);
        }
    }

    private void skipGroup(int depth) {
        if (depth > MAX_GROUP_DEPTH) {
            throw new BadMessageException("groups are nested more than " + MAX_GROUP_DEPTH + " levels deep");
        }
        int group = field;
        for (readTag(); type != END_GROUP || field != group; readTag()) {
            skip(depth);
        }
    }

    private void skipBytes(int count) {
        if (end - position < count) {
            throw new BadMessageException("unexpected EOF");
        }
        position += count;
    }

    private int length() {
        long length = varint();
        if (length < 0 || length > end - position) {
            throw new BadMessageException("unexpected EOF");
        }
        return (int) length;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (position == end) {
                throw new BadMessageException("unexpected EOF");
            }
            byte next = bytes[position++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new BadMessageException("variable length integer overflow");
    }
}
