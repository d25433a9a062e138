package dev.praetor.rpc.call;

import io.netty.buffer.ByteBuf;

/**
 * Finds the end of a msgpack value in fragmented input, without buffering or decoding it. It only counts the remaining
 * values, so nesting uses no memory; the decoder limits the depth. Not thread-safe.
 */
public final class ValueScanner {

    private static final int NOT_FOUND = -1;

    /** The number of values remaining until the outermost value ends. */
    private long values = 1;
    /** The number of content bytes to skip. */
    private long content;
    /** The number of length bytes still to read, and the length read so far. */
    private int lengthBytes;

    private long length;
    /** The number of values per unit of length, or 0 if the length counts content bytes. */
    private int valuesPerUnit;

    private int extraContent;

    /**
     * Scans the next fragment.
     *
     * @return the index after the value's last byte, or -1 if the value is incomplete. After a complete value, the next
     *     call starts a new one
     * @throws UndecodableException if a type byte is invalid
     */
    public int scan(ByteBuf bytes, int from, int to) throws UndecodableException {
        int at = from;
        while (true) {
            if (content > 0) {
                long skipped = Math.min(content, to - at);
                at += (int) skipped;
                content -= skipped;
                if (content > 0) {
                    return NOT_FOUND;
                }
            }
            if (lengthBytes > 0) {
                while (lengthBytes > 0 && at < to) {
                    length = length << 8 | bytes.getUnsignedByte(at++);
                    lengthBytes--;
                }
                if (lengthBytes > 0) {
                    return NOT_FOUND;
                }
                applyLength();
                continue;
            }
            if (values == 0) {
                values = 1;
                return at;
            }
            if (at == to) {
                return NOT_FOUND;
            }
            values--;
            begin(bytes.getUnsignedByte(at++));
        }
    }

    /** Returns the minimum number of bytes needed to complete the value. */
    public long minRemainingBytes() {
        return values + content + lengthBytes;
    }

    private void applyLength() {
        if (valuesPerUnit > 0) {
            values += valuesPerUnit * length;
        } else {
            content = length + extraContent;
        }
    }

    private void begin(int type) throws UndecodableException {
        if (type < 0x80 || type >= 0xe0) {
            return;
        }
        if (type < 0x90) {
            values += 2L * (type & 15);
            return;
        }
        if (type < 0xa0) {
            values += type & 15;
            return;
        }
        if (type < 0xc0) {
            content = type & 31;
            return;
        }
        switch (type) {
            case 0xc0, 0xc2, 0xc3 -> {}
            case 0xcc, 0xd0 -> content = 1;
            case 0xcd, 0xd1 -> content = 2;
            case 0xca, 0xce, 0xd2 -> content = 4;
            case 0xcb, 0xcf, 0xd3 -> content = 8;
            case 0xd4 -> content = 2;
            case 0xd5 -> content = 3;
            case 0xd6 -> content = 5;
            case 0xd7 -> content = 9;
            case 0xd8 -> content = 17;
            case 0xc4, 0xd9 -> length(1, 0, 0);
            case 0xc5, 0xda -> length(2, 0, 0);
            case 0xc6, 0xdb -> length(4, 0, 0);
            case 0xc7 -> length(1, 0, 1);
            case 0xc8 -> length(2, 0, 1);
            case 0xc9 -> length(4, 0, 1);
            case 0xdc -> length(2, 1, 0);
            case 0xdd -> length(4, 1, 0);
            case 0xde -> length(2, 2, 0);
            case 0xdf -> length(4, 2, 0);
            default ->
                throw new UndecodableException("codec.decoder: currentEncodedType: Undeciphered descriptor: "
                        + "Unrecognized descriptor byte: hex: " + Integer.toHexString(type) + ", dec: " + type);
        }
    }

    private void length(int size, int perUnit, int extra) {
        lengthBytes = size;
        length = 0;
        valuesPerUnit = perUnit;
        extraContent = extra;
    }
}
