package dev.praetor.agent.dns.answer;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Encodes a node metadata pair as a TXT string (semantics.md 10.7, RFC 1464). Pure. */
final class MetaText {

    private static final String RAW_PREFIX = "rfc1035-";

    private MetaText() {}

    static byte[] of(String key, String value) {
        return unescape(key.startsWith(RAW_PREFIX) ? value : escapeKey(key) + "=" + value);
    }

    /** Escapes equals signs, backquotes and leading or trailing whitespace with a backquote. */
    private static String escapeKey(String key) {
        StringBuilder out = new StringBuilder(key.length() + 4);
        int firstText = 0;
        while (firstText < key.length() && isBlank(key.charAt(firstText))) {
            firstText++;
        }
        int endOfText = key.length();
        while (endOfText > firstText && isBlank(key.charAt(endOfText - 1))) {
            endOfText--;
        }
        for (int i = 0; i < key.length(); i++) {
            char each = key.charAt(i);
            if (each == '=' || each == '`' || i < firstText || i >= endOfText) {
                out.append('`');
            }
            out.append(each);
        }
        return out.toString();
    }

    private static boolean isBlank(char each) {
        return each == ' ' || each == '\t';
    }

    /**
     * Unescapes as Consul's DNS library does: a backslash quotes the next character or starts a three-digit byte value.
     */
    private static byte[] unescape(String text) {
        byte[] in = text.getBytes(StandardCharsets.UTF_8);
        if (text.indexOf('\\') < 0) {
            return in;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(in.length);
        for (int i = 0; i < in.length; i++) {
            if (in[i] != '\\') {
                out.write(in[i]);
            } else if (i + 3 < in.length && isDigit(in[i + 1]) && isDigit(in[i + 2]) && isDigit(in[i + 3])) {
                out.write((in[i + 1] - '0') * 100 + (in[i + 2] - '0') * 10 + (in[i + 3] - '0'));
                i += 3;
            } else if (i + 1 < in.length) {
                out.write(in[++i]);
            }
        }
        return out.toByteArray();
    }

    private static boolean isDigit(byte each) {
        return each >= '0' && each <= '9';
    }
}
