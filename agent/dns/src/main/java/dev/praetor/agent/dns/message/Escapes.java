package dev.praetor.agent.dns.message;

/** Backslash escapes in the presentation format of names and strings (RFC 1035 section 5.1). */
final class Escapes {

    private Escapes() {}

    /** Returns whether a three-digit byte value starts at the offset. */
    static boolean isDecimal(byte[] text, int offset) {
        if (offset + 2 >= text.length) {
            return false;
        }
        for (int i = offset; i < offset + 3; i++) {
            if (text[i] < '0' || text[i] > '9') {
                return false;
            }
        }
        return decimal(text, offset) <= 255;
    }

    static int decimal(byte[] text, int offset) {
        return (text[offset] - '0') * 100 + (text[offset + 1] - '0') * 10 + (text[offset + 2] - '0');
    }

    /** Returns whether a label byte must be escaped. */
    static boolean needsEscape(int octet) {
        return octet <= ' ' || octet >= 127 || isSpecial(octet);
    }

    private static boolean isSpecial(int octet) {
        return switch (octet) {
            case '.', '\\', '"', '\'', '(', ')', ';', '@' -> true;
            default -> false;
        };
    }

    /** Appends a byte of a label. */
    static void append(StringBuilder text, int octet) {
        if (octet == ' ' || isSpecial(octet)) {
            text.append('\\').append((char) octet);
        } else if (needsEscape(octet)) {
            text.append('\\')
                    .append((char) ('0' + octet / 100))
                    .append((char) ('0' + octet / 10 % 10))
                    .append((char) ('0' + octet % 10));
        } else {
            text.append((char) octet);
        }
    }
}
