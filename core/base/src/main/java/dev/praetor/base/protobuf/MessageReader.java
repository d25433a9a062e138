package dev.praetor.base.protobuf;

import static dev.praetor.base.protobuf.WireType.END_GROUP;
import static dev.praetor.base.protobuf.WireType.FIXED32;
import static dev.praetor.base.protobuf.WireType.FIXED64;
import static dev.praetor.base.protobuf.WireType.LENGTH;
import static dev.praetor.base.protobuf.WireType.START_GROUP;
import static dev.praetor.base.protobuf.WireType.VARINT;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Reads the wire format: the fields of a message in order. Call {@link #next}, then one of the value methods, which
 * throw {@link BadMessageException} for another wire type. A field whose value is not read is skipped. Not
 * thread-safe.
 */
public final class MessageReader {

    /** Leaves room for a free-form value of 100 levels, each of which takes three messages. */
    private static final int MAX_MESSAGE_DEPTH = 320;

    private static final int MAX_GROUP_DEPTH = 100;

    /** A decoded value without its contents. */
    private static final int VALUE_BYTES = 40;

    private final LongConsumer meter;
    private final byte[] bytes;
    private final int end;
    private final int messageDepth;
    private int position;
    private int field;
    private int type;
    private boolean pending;

    /**
     * @param meter is charged the bytes of memory for each value before it is allocated, and may throw
     */
    public MessageReader(byte[] message, LongConsumer meter) {
        this(message, 0, message.length, 0, meter);
    }

    /** Creates a reader without a memory limit, for snapshots and for this process's own output. */
    public static MessageReader unmetered(byte[] message) {
        return new MessageReader(message, _ -> {});
    }

    private MessageReader(byte[] bytes, int start, int end, int messageDepth, LongConsumer meter) {
        this.meter = meter;
        this.bytes = bytes;
        this.position = start;
        this.end = end;
        this.messageDepth = messageDepth;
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

    /** Returns the wire type of the current field. */
    public int wireType() {
        return type;
    }

    /** Reads a double field. */
    public double float64() {
        consume(FIXED64);
        return Double.longBitsToDouble(bits(FIXED64));
    }

    /** Reads the bits of a number: the current field's value, or the next element of a packed field. */
    public long bits(int wireType) {
        pending = false;
        if (wireType == VARINT) {
            return varint();
        }
        int start = position;
        skipBytes(wireType == FIXED32 ? Integer.BYTES : Long.BYTES);
        long bits = 0;
        for (int at = position - 1; at >= start; at--) {
            bits = bits << Byte.SIZE | bytes[at] & 0xFF;
        }
        return wireType == FIXED32 ? (int) bits : bits;
    }

    /** Returns the size of the current length-delimited field without reading it. */
    public int peekLength() {
        int start = position;
        int length = length();
        position = start;
        return length;
    }

    /** Reads an integer or enum field. */
    public long number() {
        consume(VARINT);
        return varint();
    }

    public boolean bool() {
        return number() != 0;
    }

    public String string() {
        consume(LENGTH);
        int length = length();
        position += length;
        meter.accept(length);
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    public byte[] bytes() {
        consume(LENGTH);
        int length = length();
        position += length;
        meter.accept(length);
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Returns a reader for a nested message or a packed field. */
    public MessageReader message() {
        if (messageDepth == MAX_MESSAGE_DEPTH) {
            throw new BadMessageException("messages are nested more than " + MAX_MESSAGE_DEPTH + " levels deep");
        }
        consume(LENGTH);
        int length = length();
        position += length;
        return new MessageReader(bytes, position - length, position, messageDepth + 1, meter);
    }

    /** Charges for a record that is created from this message. */
    public void chargeRecord(int components) {
        meter.accept((long) Long.BYTES * components);
    }

    private void consume(int expected) {
        meter.accept(VALUE_BYTES);
        if (type != expected) {
            throw new BadMessageException("unexpected wire type " + type + ", expected " + expected);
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
