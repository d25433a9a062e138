package dev.praetor.state.snapshot.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Decompresses gzip (RFC 1952) like Go's reader. Concatenated members form one stream, any other trailing data is an
 * error, and errors are {@link ArchiveException}s with Go's messages. The JDK's stream ignores trailing garbage. Not
 * thread-safe. Closing frees memory and leaves the source open.
 */
final class Gunzip extends InputStream {

    private static final int HEADER_CRC = 2;
    private static final int EXTRA = 4;
    private static final int NAME = 8;
    private static final int COMMENT = 16;
    private static final int MAX_TEXT_LENGTH = 512;
    private static final String INVALID_HEADER = "gzip: invalid header";
    private static final String TRUNCATED = "unexpected EOF";

    private final InputStream in;
    private final Inflater inflater = new Inflater(true);
    private final CRC32 crc = new CRC32();
    private final byte[] input = new byte[64 << 10];
    private int inputOffset;
    private int end;
    private boolean finished;

    /**
     * Reads the first header.
     *
     * @throws ArchiveException when there is none
     */
    Gunzip(InputStream in) throws IOException {
        this.in = in;
        if (!readHeader()) {
            throw new ArchiveException("EOF");
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (!finished) {
            int count = inflate(target, offset, length);
            if (count > 0) {
                crc.update(target, offset, count);
                return count;
            }
            if (inflater.finished()) {
                endMember();
            } else if (inflater.needsInput()) {
                if (!fill()) {
                    throw ArchiveException.ofStream(TRUNCATED);
                }
                inflater.setInput(input, inputOffset, end - inputOffset);
                inputOffset = end;
            } else {
                throw corrupt();
            }
        }
        return -1;
    }

    private int inflate(byte[] target, int offset, int length) throws IOException {
        try {
            return inflater.inflate(target, offset, length);
        } catch (DataFormatException malformed) {
            throw corrupt();
        }
    }

    private ArchiveException corrupt() {
        return ArchiveException.ofStream("flate: corrupt input before offset " + inflater.getBytesRead());
    }

    /** Verifies a member's CRC and length, then starts the next member if there is one. */
    private void endMember() throws IOException {
        inputOffset = end - inflater.getRemaining();
        long expectedCrc = readLittleEndian(Integer.BYTES);
        long expectedLength = readLittleEndian(Integer.BYTES);
        if (expectedCrc != crc.getValue() || expectedLength != (inflater.getBytesWritten() & 0xffff_ffffL)) {
            throw new ArchiveException("gzip: invalid checksum");
        }
        finished = !readHeader();
    }

    /** Reads the header of a member; false when the stream ends before it. */
    private boolean readHeader() throws IOException {
        inflater.reset();
        crc.reset();
        if (!fill()) {
            return false;
        }
        byte[] fixed = new byte[10];
        for (int position = 0; position < fixed.length; position++) {
            fixed[position] = (byte) readByte();
        }
        if (fixed[0] != 0x1f || fixed[1] != (byte) 0x8b || fixed[2] != 8) {
            throw new ArchiveException(INVALID_HEADER);
        }
        CRC32 headerCrc = new CRC32();
        headerCrc.update(fixed);
        int flags = fixed[3];
        if ((flags & EXTRA) != 0) {
            int length = readHeaderByte(headerCrc) | readHeaderByte(headerCrc) << 8;
            for (int position = 0; position < length; position++) {
                readHeaderByte(headerCrc);
            }
        }
        if ((flags & NAME) != 0) {
            skipString(headerCrc);
        }
        if ((flags & COMMENT) != 0) {
            skipString(headerCrc);
        }
        if ((flags & HEADER_CRC) != 0 && readLittleEndian(Short.BYTES) != (headerCrc.getValue() & 0xffff)) {
            throw new ArchiveException(INVALID_HEADER);
        }
        return true;
    }

    private void skipString(CRC32 headerCrc) throws IOException {
        for (int length = 0; readHeaderByte(headerCrc) != 0; length++) {
            if (length == MAX_TEXT_LENGTH) {
                throw new ArchiveException(INVALID_HEADER);
            }
        }
    }

    private int readHeaderByte(CRC32 headerCrc) throws IOException {
        int value = readByte();
        headerCrc.update(value);
        return value;
    }

    private long readLittleEndian(int size) throws IOException {
        long value = 0;
        for (int position = 0; position < size; position++) {
            value |= (long) readByte() << (Byte.SIZE * position);
        }
        return value;
    }

    private int readByte() throws IOException {
        if (!fill()) {
            throw new ArchiveException(TRUNCATED);
        }
        return input[inputOffset++] & 0xff;
    }

    private boolean fill() throws IOException {
        if (inputOffset < end) {
            return true;
        }
        inputOffset = 0;
        end = Math.max(0, in.read(input));
        return end > 0;
    }

    @Override
    public void close() {
        inflater.end();
    }
}
