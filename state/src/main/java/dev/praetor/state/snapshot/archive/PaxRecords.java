package dev.praetor.state.snapshot.archive;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The pax extended header of a tar member (POSIX.1-2001, pax, section "Extended Header"), made of {@code <length>
 * <key>=<value>} lines.
 *
 * @param path overrides the member's name unless null
 * @param size overrides the member's size unless -1
 */
record PaxRecords(@Nullable String path, long size) {

    static PaxRecords read(byte[] bytes) throws ArchiveException {
        String path = null;
        long size = -1;
        int offset = 0;
        while (offset < bytes.length) {
            int space = offset;
            while (space < bytes.length && bytes[space] != ' ') {
                space++;
            }
            long length = number(bytes, offset, space);
            if (length <= space - offset + 1
                    || length > bytes.length - offset
                    || bytes[offset + (int) length - 1] != '\n') {
                throw invalid();
            }
            String record =
                    new String(bytes, space + 1, offset + (int) length - 1 - (space + 1), StandardCharsets.UTF_8);
            if (record.startsWith("path=")) {
                path = record.substring("path=".length());
            } else if (record.startsWith("size=")) {
                byte[] digits = record.substring("size=".length()).getBytes(StandardCharsets.UTF_8);
                size = number(digits, 0, digits.length);
            }
            offset += (int) length;
        }
        return new PaxRecords(path, size);
    }

    private static long number(byte[] bytes, int from, int to) throws ArchiveException {
        if (to == from || to - from > 18) {
            throw invalid();
        }
        long value = 0;
        for (int offset = from; offset < to; offset++) {
            if (bytes[offset] < '0' || bytes[offset] > '9') {
                throw invalid();
            }
            value = value * 10 + (bytes[offset] - '0');
        }
        return value;
    }

    private static ArchiveException invalid() {
        return new ArchiveException("archive/tar: invalid tar header");
    }
}
