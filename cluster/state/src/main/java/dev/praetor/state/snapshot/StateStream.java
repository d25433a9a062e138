package dev.praetor.state.snapshot;

import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Splits a snapshot's state into its header and records. Only the current record is held in memory. Not thread-safe.
 */
public final class StateStream {

    /** The maximum record size in bytes. */
    public static final int MAX_RECORD_LENGTH = 32 << 20;

    private static final MsgpackFields NO_FIELDS = new MsgpackFields(List.of(), List.of());
    private static final int CHUNK = 64 << 10;

    private final InputStream in;
    private final @Nullable IntFunction<String> names;
    private final byte[] chunk = new byte[CHUNK];
    private int chunkOffset;
    private int end;
    private byte[] record = new byte[1024];
    private int length;
    private boolean allowsUnknownTypes;

    /** Creates a stream that rejects record types that cannot be restored. */
    public StateStream(InputStream in) {
        this(in, null);
    }

    /**
     * Creates a stream that accepts any record type, for inspection.
     *
     * @param names maps type numbers to names for errors; {@code null} rejects types that cannot be restored
     */
    public StateStream(InputStream in, @Nullable IntFunction<String> names) {
        this.in = in;
        this.names = names;
    }

    /** Creates a stream that also returns the records of types that a newer release may have added. */
    static StateStream withUnknownTypes(InputStream in) {
        StateStream stream = new StateStream(in);
        stream.allowsUnknownTypes = true;
        return stream;
    }

    /**
     * Returns the msgpack-encoded header.
     *
     * @throws StateException {@code EOF} if the stream is empty
     */
    public byte[] header() throws IOException {
        length = 0;
        if (!fill()) {
            throw new StateException("EOF");
        }
        readValue();
        byte[] header = Arrays.copyOf(record, length);
        try {
            new MsgpackReader(header).beginStruct(NO_FIELDS);
        } catch (MsgpackException noStruct) {
            throw new StateException(String.valueOf(noStruct.getMessage()));
        }
        return header;
    }

    /**
     * Returns the next record's type byte and value, or null at the end.
     *
     * @throws StateException if the type is unknown, or the record is truncated or invalid msgpack
     */
    public byte @Nullable [] next() throws IOException {
        length = 0;
        if (!fill()) {
            return null;
        }
        int type = readByte();
        if (names == null) {
            if (!allowsUnknownTypes || !RecordType.isUnknown(type)) {
                RecordType.of(type);
            }
            readValue();
        } else {
            readValueForInspection(type, names);
        }
        return Arrays.copyOf(record, length);
    }

    private void readValueForInspection(int type, IntFunction<String> typeNames) throws IOException {
        try {
            readValue();
        } catch (StateException malformed) {
            String reason = length == 1 ? "EOF" : malformed.text();
            throw new StateException("failed to decode msg type " + typeNames.apply(type) + ", error " + reason);
        }
    }

    /** Consumes one value, including any nested values. */
    private void readValue() throws IOException {
        for (long remaining = 1; remaining > 0; remaining--) {
            remaining += readElement();
        }
    }

    /**
     * Consumes one header and its payload, and returns the number of nested values that follow (wire-rpc.md section
     * 3.1).
     */
    private long readElement() throws IOException {
        int type = readByte();
        if ((type & 0xf0) == 0x80) {
            return 2L * (type & 15);
        }
        if ((type & 0xf0) == 0x90) {
            return type & 15;
        }
        if ((type & 0xe0) == 0xa0) {
            readBytes(type & 31);
            return 0;
        }
        switch (type) {
            case 0xde -> {
                return 2L * readUnsigned(2);
            }
            case 0xdf -> {
                return 2L * readUnsigned(4);
            }
            case 0xdc -> {
                return readUnsigned(2);
            }
            case 0xdd -> {
                return readUnsigned(4);
            }
            case 0xcc, 0xd0 -> readBytes(1);
            case 0xcd, 0xd1 -> readBytes(2);
            case 0xca, 0xce, 0xd2 -> readBytes(4);
            case 0xcb, 0xcf, 0xd3 -> readBytes(8);
            case 0xc4, 0xd9 -> readBytes(readUnsigned(1));
            case 0xc5, 0xda -> readBytes(readUnsigned(2));
            case 0xc6, 0xdb -> readBytes(readUnsigned(4));
            case 0xc7 -> readBytes(1 + readUnsigned(1));
            case 0xc8 -> readBytes(1 + readUnsigned(2));
            case 0xc9 -> readBytes(1 + readUnsigned(4));
            case 0xd4 -> readBytes(2);
            case 0xd5 -> readBytes(3);
            case 0xd6 -> readBytes(5);
            case 0xd7 -> readBytes(9);
            case 0xd8 -> readBytes(17);
            case 0xc1 -> throw new StateException("codec.decoder: Unrecognized descriptor byte: hex: c1, dec: 193");
            default -> {
                // A fixint, nil or boolean has no payload.
            }
        }
        return 0;
    }

    private long readUnsigned(int size) throws IOException {
        long value = 0;
        for (int position = 0; position < size; position++) {
            value = value << 8 | readByte();
        }
        return value;
    }

    private int readByte() throws IOException {
        if (!fill()) {
            throw new StateException("unexpected EOF");
        }
        int value = chunk[chunkOffset++] & 0xff;
        reserve(1);
        record[length++] = (byte) value;
        return value;
    }

    private void readBytes(long count) throws IOException {
        if (count > MAX_RECORD_LENGTH - length) {
            throw new StateException("a record is longer than " + MAX_RECORD_LENGTH + " bytes");
        }
        for (int remaining = (int) count; remaining > 0; ) {
            if (!fill()) {
                throw new StateException("unexpected EOF");
            }
            int part = Math.min(remaining, end - chunkOffset);
            reserve(part);
            System.arraycopy(chunk, chunkOffset, record, length, part);
            chunkOffset += part;
            length += part;
            remaining -= part;
        }
    }

    /** Grows the buffer with the bytes actually read, not with a declared length. */
    private void reserve(int extra) throws StateException {
        if (length + extra > MAX_RECORD_LENGTH) {
            throw new StateException("a record is longer than " + MAX_RECORD_LENGTH + " bytes");
        }
        if (length + extra > record.length) {
            record = Arrays.copyOf(record, Math.max(length + extra, record.length * 2));
        }
    }

    /** Returns whether another byte is available. */
    private boolean fill() throws IOException {
        if (chunkOffset < end) {
            return true;
        }
        chunkOffset = 0;
        end = Math.max(0, in.read(chunk));
        return end > 0;
    }
}
