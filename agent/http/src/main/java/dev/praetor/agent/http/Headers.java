package dev.praetor.agent.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a request, stored as the raw bytes plus the offsets of names and values. This is compact because every
 * blocked request retains it. Filled by the parser and read-only afterwards.
 */
final class Headers {
    private static final int FIELDS = 4;

    private final byte[] bytes;
    private int[] offsets = new int[8 * FIELDS];
    private int count;

    /**
     * @param bytes the raw head; must not be modified afterwards
     */
    Headers(byte[] bytes) {
        this.bytes = bytes;
    }

    void add(int nameStart, int nameEnd, int valueStart, int valueEnd) {
        int base = count * FIELDS;
        if (base == offsets.length) {
            offsets = Arrays.copyOf(offsets, base * 2);
        }
        offsets[base] = nameStart;
        offsets[base + 1] = nameEnd;
        offsets[base + 2] = valueStart;
        offsets[base + 3] = valueEnd;
        count++;
    }

    /** Releases unused capacity. */
    Headers trimmed() {
        offsets = Arrays.copyOf(offsets, count * FIELDS);
        return this;
    }

    /** The memory that the headers use, in bytes. */
    long size() {
        return bytes.length + (long) offsets.length * Integer.BYTES;
    }

    /** Returns the first value of a header, decoded as ISO 8859-1. */
    @Nullable
    String first(String name) {
        for (int i = 0; i < count; i++) {
            if (isNamed(i, name)) {
                return value(i);
            }
        }
        return null;
    }

    private boolean isNamed(int header, String name) {
        int start = offsets[header * FIELDS];
        if (offsets[header * FIELDS + 1] - start != name.length()) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            if (lower(bytes[start + i]) != lower((byte) name.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static int lower(byte b) {
        return b >= 'A' && b <= 'Z' ? b + 32 : b;
    }

    private String value(int header) {
        int start = offsets[header * FIELDS + 2];
        int end = offsets[header * FIELDS + 3];
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }
}
