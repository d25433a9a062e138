package dev.praetor.base.log;

import dev.praetor.base.go.GoQuote;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;
import org.slf4j.event.Level;

/**
 * The hclog text format: time, level, module, message and {@code key=value} pairs. Values are quoted if necessary, and
 * multiline values are indented below their key.
 */
final class TextFormat implements LogFormat {

    private static final String HEX = "0123456789abcdef";

    private final @Nullable Supplier<ZoneId> zone;

    /**
     * @param zone the time zone of timestamps; {@code null} to omit the timestamp and level
     */
    TextFormat(@Nullable Supplier<ZoneId> zone) {
        this.zone = zone;
    }

    @Override
    public void append(StringBuilder out, LogLine line) {
        if (zone != null) {
            Timestamps.append(out, line.time(), zone.get(), 3, false);
            out.append(label(line.level()));
        }
        appendEscaped(out, line.module(), false);
        // A message may contain untrusted text, which must not be able to forge a log line.
        appendEscaped(out.append(": "), line.message(), false);
        boolean first = true;
        for (KeyValuePair pair : line.pairs()) {
            if (first) {
                out.append(':');
                first = false;
            }
            if (pair.value instanceof List<?> list) {
                appendList(out, pair.key, list);
            } else {
                appendPair(out, pair.key, String.valueOf(pair.value));
            }
        }
        out.append('\n');
    }

    private static String label(Level level) {
        return switch (level) {
            case TRACE -> " [TRACE] ";
            case DEBUG -> " [DEBUG] ";
            case INFO -> " [INFO]  ";
            case WARN -> " [WARN]  ";
            case ERROR -> " [ERROR] ";
        };
    }

    private static void appendPair(StringBuilder out, String key, String value) {
        if (value.indexOf('\n') >= 0) {
            out.append("\n  ").append(key).append("=\n");
            appendIndented(out, value);
            out.append("  ");
            return;
        }
        out.append(' ').append(key).append('=');
        if (!needsQuotes(value)) {
            out.append(value);
            return;
        }
        out.append('"');
        appendEscaped(out, value, true);
        out.append('"');
    }

    /** Appends quoted items, as hclog prints a slice of strings. */
    private static void appendList(StringBuilder out, String key, List<?> items) {
        out.append(' ').append(key).append('=');
        char separator = '[';
        for (Object item : items) {
            out.append(separator).append(separator == '[' ? "\"" : " \"");
            appendEscaped(out, String.valueOf(item), true);
            out.append('"');
            separator = ',';
        }
        out.append(items.isEmpty() ? "[]" : "]");
    }

    private static void appendIndented(StringBuilder out, String value) {
        int from = 0;
        while (from < value.length()) {
            int end = value.indexOf('\n', from);
            int to = end < 0 ? value.length() : end;
            appendEscaped(out.append("  | "), value.substring(from, to), false);
            out.append('\n');
            from = to + 1;
        }
    }

    /**
     * As in Consul 1.21.4: quotes if any character is non-ASCII or at most a comma, which includes quotes and
     * parentheses.
     */
    private static boolean needsQuotes(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c <= ',' || c >= 0x7f) {
                return true;
            }
        }
        return false;
    }

    /** Escapes unprintable characters as hclog does, so that no value can end a line or control a terminal. */
    private static void appendEscaped(StringBuilder out, String value, boolean quotes) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '\t' -> out.append("\\t");
                case '\r' -> out.append("\\r");
                case '\n' -> out.append("\\n");
                case '"' -> out.append(quotes ? "\\\"" : "\"");
                default -> {
                    if (c < ' ' || c == 0x7f) {
                        hex(out.append("\\x"), c, 2);
                    } else if (c < 0x7f || Character.isSurrogate(c) || GoQuote.isPrintable(c)) {
                        out.append(c);
                    } else {
                        hex(out.append("\\u"), c, 4);
                    }
                }
            }
        }
    }

    private static void hex(StringBuilder out, int value, int digits) {
        for (int shift = 4 * (digits - 1); shift >= 0; shift -= 4) {
            out.append(HEX.charAt(value >> shift & 15));
        }
    }
}
