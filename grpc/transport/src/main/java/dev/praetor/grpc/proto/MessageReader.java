package dev.praetor.grpc.proto;

import static dev.praetor.grpc.proto.WireType.END_GROUP;
import static dev.praetor.grpc.proto.WireType.FIXED32;
import static dev.praetor.grpc.proto.WireType.FIXED64;
import static dev.praetor.grpc.proto.WireType.LENGTH;
import static dev.praetor.grpc.proto.WireType.START_GROUP;
import static dev.praetor.grpc.proto.WireType.VARINT;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.wire.DecodeBudget;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the wire format: the fields of a message in order. Call {@link #next}, then one of the value methods, which
 * throw {@link BadMessageException} for another wire type. A field whose value is not read is skipped. Most code should
 * use a {@link MessageType} instead. Not thread-safe.
 */
public final class MessageReader {

    /** Leaves room for a free-form value of 100 levels, each of which takes three messages. */
    private static final int MAX_MESSAGE_DEPTH = 320;

    private static final int MAX_GROUP_DEPTH = 100;

    /** The memory for one decoded message, in bytes. Two bytes of input can stand for a large record. */
    private static final long MAX_MEMORY = Math.max(16L << 20, HeapShare.of(4));

    /** A decoded value without its contents. */
    private static final int VALUE_BYTES = 40;

    private final DecodeBudget budget;
    private final byte[] bytes;
    private final int end;
    private final int messageDepth;
    private int position;
    private int field;
    private int type;
    private boolean pending;

    public MessageReader(byte[] message) {
        this(message, MAX_MEMORY);
    }

    MessageReader(byte[] message, long maxMemory) {
        this(message, 0, message.length, 0, DecodeBudget.forMessage(maxMemory, BadMessageException::new));
    }

    private MessageReader(byte[] bytes, int start, int end, int messageDepth, DecodeBudget budget) {
        this.budget = budget;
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
    int remaining() {
        return end - position;
    }

    /** Returns the wire type of the current field. */
    int wireType() {
        return type;
    }

    /** Reads a double field. */
    public double float64() {
        consume(FIXED64);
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
        budget.charge(length);
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    public byte[] bytes() {
        consume(LENGTH);
        int length = length();
        position += length;
        budget.charge(length);
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Returns a reader for a nested message. */
    public MessageReader message() {
        if (messageDepth == MAX_MESSAGE_DEPTH) {
            throw new BadMessageException("messages are nested more than " + MAX_MESSAGE_DEPTH + " levels deep");
        }
        consume(LENGTH);
        int length = length();
        position += length;
        return new MessageReader(bytes, position - length, position, messageDepth + 1, budget);
    }

    /** Charges for a record that is created from this message. */
    void chargeRecord(int components) {
        budget.charge((long) Long.BYTES * components);
    }

    private void consume(int expected) {
        budget.charge(VALUE_BYTES);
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
