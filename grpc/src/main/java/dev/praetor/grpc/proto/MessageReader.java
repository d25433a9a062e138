package dev.praetor.grpc.proto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Reads the fields of one Protocol Buffers message, one after the other. Whoever reads calls {@link #next} and then one of the methods that take the field's value;
 * a field whose value nobody takes is skipped.
 *
 * <p>Protocol Buffers treats a known field with an unexpected wire type as an unknown field. The methods that take the field's previous value follow that rule; the
 * others throw {@link BadMessageException}. Owned by one thread.
 */
public final class MessageReader {

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int LENGTH = 2;
    private static final int START_GROUP = 3;
    private static final int END_GROUP = 4;
    private static final int FIXED32 = 5;

    private static final int DEEPEST_GROUP = 100;

    private final byte[] bytes;
    private final int end;
    private int place;
    private int field;
    private int type;
    private boolean pending;

    public MessageReader(byte[] message) {
        this(message, 0, message.length);
    }

    private MessageReader(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.place = start;
        this.end = end;
    }

    /**
     * Goes to the next field.
     *
     * @return its number; 0 at the end of the message
     * @throws BadMessageException when there is no field where one should be
     */
    public int next() {
        if (pending) {
            pending = false;
            skip(0);
        }
        if (place == end) {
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
        return end - place;
    }

    /** Goes through all fields; those whose value is not taken are passed over. */
    public void fields(IntConsumer each) {
        while (next() != 0) {
            each.accept(field);
        }
    }

    /** The value of a field that is a floating-point number. */
    public double decimal() {
        take(FIXED64);
        int start = place;
        pass(Long.BYTES);
        long bits = 0;
        for (int at = place - 1; at >= start; at--) {
            bits = bits << Byte.SIZE | bytes[at] & 0xFF;
        }
        return Double.longBitsToDouble(bits);
    }

    /** The value of a field that is an integer or an enum constant. */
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
        place += length;
        return new String(bytes, place - length, length, StandardCharsets.UTF_8);
    }

    public byte[] bytes() {
        take(LENGTH);
        int length = length();
        place += length;
        return Arrays.copyOfRange(bytes, place - length, place);
    }

    /** A message within this one. */
    public MessageReader message() {
        take(LENGTH);
        int length = length();
        place += length;
        return new MessageReader(bytes, place - length, place);
    }

    /** Reads this message as the entry of a map from texts to texts, and puts it there. */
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

    /** The refusal of a message for a reason that only its reader knows. */
    public BadMessageException refused(String reason) {
        return new BadMessageException(reason);
    }

    private void take(int wanted) {
        if (type != wanted) {
            throw new BadMessageException("wire type " + type + " where " + wanted + " belongs");
        }
        pending = false;
    }

    private void skip(int depth) {
        switch (type) {
            case VARINT -> varint();
            case FIXED64 -> pass(Long.BYTES);
            case LENGTH -> pass(length());
            case FIXED32 -> pass(Integer.BYTES);
            case START_GROUP -> skipGroup(depth + 1);
            case END_GROUP -> throw new BadMessageException("unexpected end of group " + field);
            default -> throw new BadMessageException("wire type " + type + " is not in use");
        }
    }

    private void skipGroup(int depth) {
        if (depth > DEEPEST_GROUP) {
            throw new BadMessageException("groups are nested more than " + DEEPEST_GROUP + " levels deep");
        }
        int group = field;
        for (readTag(); type != END_GROUP || field != group; readTag()) {
            skip(depth);
        }
    }

    private void pass(int count) {
        if (end - place < count) {
            throw new BadMessageException("unexpected EOF");
        }
        place += count;
    }

    private int length() {
        long length = varint();
        if (length < 0 || length > end - place) {
            throw new BadMessageException("unexpected EOF");
        }
        return (int) length;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (place == end) {
                throw new BadMessageException("unexpected EOF");
            }
            byte next = bytes[place++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new BadMessageException("variable length integer overflow");
    }
}
