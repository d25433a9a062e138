package dev.praetor.agent.dns.message;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A domain name in uncompressed wire format: length-prefixed labels of 1 to 63 bytes and a terminating zero, 255 bytes
 * at most (RFC 1035 section 3.1). Immutable. Unlike in DNS, {@code equals} is case-sensitive.
 */
public final class DnsName {

    /** The maximum length of a name on the wire. */
    public static final int MAX_BYTES = 255;

    /** The maximum length of a label. */
    public static final int MAX_LABEL_BYTES = 63;

    public static final DnsName ROOT = new DnsName(new byte[1]);

    private final byte[] wire;

    private DnsName(byte[] wire) {
        this.wire = wire;
    }

    /** Takes ownership of an array that contains exactly one well-formed name. */
    static DnsName ofWire(byte[] wire) {
        return new DnsName(wire);
    }

    /**
     * Parses a name, with or without a trailing dot. A backslash quotes the next character or starts a three-digit byte
     * value.
     *
     * @return {@code null} if a label is empty or too long, or the name is too long
     */
    public static @Nullable DnsName parse(String text) {
        if (text.equals(".") || text.isEmpty()) {
            return ROOT;
        }
        byte[] in = text.getBytes(StandardCharsets.UTF_8);
        byte[] out = new byte[MAX_BYTES + 1];
        int lengthAt = 0;
        int end = 1;
        for (int position = 0; position < in.length; position++) {
            int next = in[position];
            if (next == '.') {
                if (end == lengthAt + 1 || end - lengthAt - 1 > MAX_LABEL_BYTES) {
                    return null;
                }
                out[lengthAt] = (byte) (end - lengthAt - 1);
                lengthAt = end++;
            } else {
                if (next == '\\' && position + 1 < in.length) {
                    boolean digits = Escapes.isDecimal(in, position + 1);
                    next = digits ? Escapes.decimal(in, position + 1) : in[position + 1];
                    position += digits ? 3 : 1;
                }
                out[end++] = (byte) next;
            }
            if (end > MAX_BYTES) {
                return null;
            }
        }
        if (end == lengthAt + 1) {
            return new DnsName(Arrays.copyOf(out, end));
        }
        if (end - lengthAt - 1 > MAX_LABEL_BYTES || end + 1 > MAX_BYTES) {
            return null;
        }
        out[lengthAt] = (byte) (end - lengthAt - 1);
        return new DnsName(Arrays.copyOf(out, end + 1));
    }

    /** Returns the uncompressed length on the wire. */
    public int length() {
        return wire.length;
    }

    /** Returns a byte of the wire encoding. */
    int byteAt(int index) {
        return wire[index] & 0xFF;
    }

    void copyTo(byte[] target, int offset) {
        System.arraycopy(wire, 0, target, offset, wire.length);
    }

    /** Returns whether this name equals the other or is a subdomain of it, ignoring case. */
    public boolean isAtOrBelow(DnsName other) {
        int start = wire.length - other.wire.length;
        if (start < 0) {
            return false;
        }
        int position = 0;
        while (position < start) {
            position += 1 + wire[position];
        }
        return position == start && equalsIgnoreCase(wire, start, other.wire);
    }

    /**
     * Returns the suffix that corresponds to a {@linkplain #isAtOrBelow parent domain}, preserving this name's case.
     */
    public DnsName suffix(DnsName parent) {
        return new DnsName(Arrays.copyOfRange(wire, wire.length - parent.wire.length, wire.length));
    }

    /** Returns this name with its end replaced by the given suffix. The length does not change. */
    public DnsName withSuffix(DnsName suffix) {
        byte[] joined = wire.clone();
        System.arraycopy(suffix.wire, 0, joined, wire.length - suffix.wire.length, suffix.wire.length);
        return new DnsName(joined);
    }

    /** Returns the labels before the given suffix, with special characters escaped. */
    public List<String> labelsBefore(DnsName suffix) {
        List<String> labels = new ArrayList<>(6);
        for (int position = 0; position < wire.length - suffix.wire.length; position += 1 + wire[position]) {
            labels.add(label(position));
        }
        return labels;
    }

    private String label(int position) {
        int end = position + 1 + wire[position];
        for (int i = position + 1; i < end; i++) {
            if (Escapes.needsEscape(wire[i] & 0xFF)) {
                StringBuilder text = new StringBuilder(wire[position] + 8);
                for (int each = position + 1; each < end; each++) {
                    Escapes.append(text, wire[each] & 0xFF);
                }
                return text.toString();
            }
        }
        return new String(wire, position + 1, wire[position], StandardCharsets.ISO_8859_1);
    }

    private static boolean equalsIgnoreCase(byte[] longer, int start, byte[] shorter) {
        for (int i = 0; i < shorter.length; i++) {
            if (lower(longer[start + i]) != lower(shorter[i])) {
                return false;
            }
        }
        return true;
    }

    public boolean equalsIgnoreCase(DnsName other) {
        return wire.length == other.wire.length && equalsIgnoreCase(wire, 0, other.wire);
    }

    /** Returns whether the name has no uppercase letters. Length bytes are too small to be mistaken for letters. */
    public boolean isLowerCase() {
        for (byte each : wire) {
            if (lower(each) != each) {
                return false;
            }
        }
        return true;
    }

    public DnsName toLowerCase() {
        byte[] lower = new byte[wire.length];
        for (int i = 0; i < wire.length; i++) {
            lower[i] = lower(wire[i]);
        }
        return new DnsName(lower);
    }

    private static byte lower(byte character) {
        return character >= 'A' && character <= 'Z' ? (byte) (character + 32) : character;
    }

    /** Prepends labels to this name. Returns {@code null} if a label is invalid or the result is too long. */
    public @Nullable DnsName prepend(String labels) {
        DnsName before = parse(labels);
        if (before == null || before.wire.length + wire.length - 1 > MAX_BYTES) {
            return null;
        }
        byte[] joined = Arrays.copyOf(before.wire, before.wire.length - 1 + wire.length);
        System.arraycopy(wire, 0, joined, before.wire.length - 1, wire.length);
        return new DnsName(joined);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DnsName name && Arrays.equals(wire, name.wire);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(wire);
    }

    /** Returns the name with a trailing dot, and unprintable bytes as {@code \ddd}. */
    @Override
    public String toString() {
        if (wire.length == 1) {
            return ".";
        }
        StringBuilder text = new StringBuilder(wire.length);
        for (int position = 0; wire[position] != 0; position += 1 + wire[position]) {
            for (int i = position + 1; i <= position + wire[position]; i++) {
                Escapes.append(text, wire[i] & 0xFF);
            }
            text.append('.');
        }
        return text.toString();
    }
}
