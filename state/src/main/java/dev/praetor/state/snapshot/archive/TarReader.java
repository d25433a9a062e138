package dev.praetor.state.snapshot.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads tar members like Go's reader, with names and sizes in the V7, ustar, pax and GNU formats. Stops after two zero
 * blocks and reads nothing beyond them. Not thread-safe.
 */
final class TarReader {

    private static final int BLOCK = 512;
    private static final int MAX_EXTENSION_LENGTH = 1 << 20;
    private static final String INVALID = "archive/tar: invalid tar header";
    private static final String TRUNCATED = "unexpected EOF";

    private final InputStream in;
    private final Content content = new Content();
    private long remaining;
    private long padding;

    TarReader(InputStream in) {
        this.in = in;
    }

    /** A member's name; its content is read from {@link #content}. */
    record Member(String name) {}

    /** Returns the content of the current member. */
    InputStream content() {
        return content;
    }

    /**
     * Advances to the next member, or returns null at the end.
     *
     * @throws ArchiveException if the header is corrupt
     */
    @Nullable
    Member next() throws IOException {
        String name = null;
        long size = -1;
        while (true) {
            byte[] header = skipMember() ? header() : null;
            if (header == null) {
                return null;
            }
            remaining = number(header, 124, 12);
            padding = -remaining & (BLOCK - 1);
            byte type = header[156];
            switch (type) {
                case 'x' -> {
                    PaxRecords records = PaxRecords.read(extension());
                    name = records.path() == null ? name : records.path();
                    size = records.size() < 0 ? size : records.size();
                }
                case 'L' -> name = text(extension(), 0, MAX_EXTENSION_LENGTH);
                case 'K' -> extension();
                default -> {
                    if (size >= 0) {
                        remaining = size;
                        padding = -remaining & (BLOCK - 1);
                    }
                    if (isHeaderOnly(type)) {
                        remaining = 0;
                        padding = 0;
                    }
                    return new Member(name == null ? name(header) : name);
                }
            }
        }
    }

    /** Links, devices, directories and pipes. */
    private static boolean isHeaderOnly(byte type) {
        return type >= '1' && type <= '6';
    }

    private byte @Nullable [] header() throws IOException {
        byte[] block = in.readNBytes(BLOCK);
        if (block.length == 0) {
            return null;
        }
        if (block.length < BLOCK) {
            throw new ArchiveException(TRUNCATED);
        }
        if (isZero(block)) {
            byte[] second = in.readNBytes(BLOCK);
            if (second.length == 0) {
                return null;
            }
            if (second.length < BLOCK) {
                throw new ArchiveException(TRUNCATED);
            }
            if (!isZero(second)) {
                throw new ArchiveException(INVALID);
            }
            return null;
        }
        verifyChecksum(block);
        return block;
    }

    private static boolean isZero(byte[] block) {
        for (byte each : block) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    /** Accepts a checksum over unsigned bytes, or over signed bytes as some old programs wrote it. */
    private static void verifyChecksum(byte[] block) throws ArchiveException {
        long unsigned = 0;
        long signed = 0;
        for (int position = 0; position < BLOCK; position++) {
            byte each = position >= 148 && position < 156 ? (byte) ' ' : block[position];
            unsigned += each & 0xff;
            signed += each;
        }
        long expected = number(block, 148, 8);
        if (expected != unsigned && expected != signed) {
            throw new ArchiveException(INVALID);
        }
    }

    /** A number in octal digits, or in binary when the first bit is set. */
    private static long number(byte[] block, int from, int length) throws ArchiveException {
        if ((block[from] & 0x80) != 0) {
            return binary(block, from, length);
        }
        String digits = text(block, from, from + length).strip();
        if (digits.isEmpty()) {
            return 0;
        }
        try {
            long value = Long.parseLong(digits, 8);
            if (value >= 0) {
                return value;
            }
        } catch (NumberFormatException noNumber) {
            throw new ArchiveException(INVALID);
        }
        throw new ArchiveException(INVALID);
    }

    private static long binary(byte[] block, int from, int length) throws ArchiveException {
        long value = block[from] & 0x7f;
        for (int position = from + 1; position < from + length; position++) {
            if (value >>> (Long.SIZE - Byte.SIZE - 1) != 0) {
                throw new ArchiveException(INVALID);
            }
            value = value << Byte.SIZE | (block[position] & 0xff);
        }
        return value;
    }

    private static String name(byte[] header) {
        String name = text(header, 0, 100);
        boolean ustar = text(header, 257, 262).equals("ustar") && header[262] == 0;
        String prefix = ustar ? text(header, 345, 500) : "";
        return prefix.isEmpty() ? name : prefix + "/" + name;
    }

    /** Reads a NUL-terminated string. */
    private static String text(byte[] bytes, int from, int to) {
        int end = from;
        int limit = Math.min(to, bytes.length);
        while (end < limit && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, from, end - from, StandardCharsets.UTF_8);
    }

    private byte[] extension() throws IOException {
        if (remaining > MAX_EXTENSION_LENGTH) {
            throw new ArchiveException(INVALID);
        }
        return content.readNBytes((int) remaining);
    }

    /** Skips the rest of the current member. Returns false if the stream ends within its padding. */
    private boolean skipMember() throws IOException {
        content.transferTo(OutputStream.nullOutputStream());
        boolean complete = in.readNBytes((int) padding).length == padding;
        padding = 0;
        return complete;
    }

    /** The remaining content of the current member. */
    private final class Content extends InputStream {

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (remaining == 0) {
                return -1;
            }
            int count = in.read(target, offset, (int) Math.min(remaining, length));
            if (count < 0) {
                throw new ArchiveException(TRUNCATED);
            }
            remaining -= count;
            return count;
        }
    }
}
