package dev.praetor.agent.dns.message;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads possibly compressed names from a message (RFC 1035 section 4.1.4). Pointers must point backward, which prevents
 * loops. Not thread-safe.
 */
final class NameReader {

    private static final int POINTER = 0xC0;

    private final byte[] message;
    private final int end;
    private final byte[] name = new byte[DnsName.MAX_BYTES];
    private int next;

    NameReader(byte[] message, int end) {
        this.message = message;
        this.end = end;
    }

    /** Returns the offset after the last name read. */
    int next() {
        return next;
    }

    /** Reads the name at an offset. Returns {@code null} if it is malformed. */
    @Nullable
    DnsName read(int start) {
        int offset = start;
        int lowest = start;
        int length = 0;
        next = -1;
        while (offset < end) {
            int label = message[offset] & 0xFF;
            if (label == 0) {
                if (length == DnsName.MAX_BYTES) {
                    return null;
                }
                name[length++] = 0;
                next = next < 0 ? offset + 1 : next;
                return DnsName.ofWire(Arrays.copyOf(name, length));
            }
            if ((label & POINTER) == POINTER) {
                if (offset + 1 >= end) {
                    return null;
                }
                next = next < 0 ? offset + 2 : next;
                int target = (label & ~POINTER) << 8 | message[offset + 1] & 0xFF;
                if (target >= lowest) {
                    return null;
                }
                lowest = target;
                offset = target;
            } else {
                if ((label & POINTER) != 0 || offset + 1 + label > end || length + 1 + label > DnsName.MAX_BYTES) {
                    return null;
                }
                System.arraycopy(message, offset, name, length, 1 + label);
                length += 1 + label;
                offset += 1 + label;
            }
        }
        return null;
    }
}
