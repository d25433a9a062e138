package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.LineDiff;
import dev.praetor.state.search.SecretValues;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes how a value changes, for a plan that may end up in a CI log. Pure. */
final class ValueDiff {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private ValueDiff() {}

    /** Returns the removed and added lines, and notes in parentheses for changes that those do not show. */
    static List<String> lines(String key, Bytes before, Bytes after) {
        String from = text(before);
        String to = text(after);
        if (from == null || to == null) {
            return List.of("(not UTF-8 text: " + before.length() + " -> " + after.length() + " bytes)");
        }
        String maskedFrom = SecretValues.mask(key, from);
        String maskedTo = SecretValues.mask(key, to);
        List<String> lines = new ArrayList<>();
        for (String line : LineDiff.full(split(maskedFrom), split(maskedTo))) {
            if (!line.startsWith(" ")) {
                lines.add(escape(line));
            }
        }
        if (!(maskedFrom.equals(from) && maskedTo.equals(to)) && !split(from).equals(split(to))) {
            lines.add(lines.isEmpty() ? "(a masked value changes)" : "(masked values may also change)");
        }
        note(lines, from.startsWith(BYTE_ORDER_MARK), to.startsWith(BYTE_ORDER_MARK), "a byte order mark");
        note(lines, from.contains("\r\n"), to.contains("\r\n"), "CRLF line endings");
        note(lines, from.endsWith("\n"), to.endsWith("\n"), "a final line ending");
        return lines.isEmpty() ? List.of("(only line endings change)") : lines;
    }

    /** Returns null for binary data. That includes UTF-16, in which the masking would not recognize a secret. */
    static @Nullable String text(Bytes value) {
        String text = value.utf8();
        return text.indexOf('\0') < 0 && Bytes.of(text).equals(value) ? text : null;
    }

    private static List<String> split(String text) {
        return text.substring(text.startsWith(BYTE_ORDER_MARK) ? 1 : 0).lines().toList();
    }

    private static void note(List<String> lines, boolean before, boolean after, String trait) {
        if (before != after) {
            lines.add("(" + (after ? "adds " : "removes ") + trait + ")");
        }
    }

    /** Makes control characters and invisible spaces visible. */
    private static String escape(String line) {
        StringBuilder escaped = new StringBuilder(line.length());
        line.codePoints().forEach(character -> {
            if (character == '\t' || GoQuote.isPrintable(character)) {
                escaped.appendCodePoint(character);
            } else {
                String quoted = GoQuote.quote(Character.toString(character));
                escaped.append(quoted, 1, quoted.length() - 1);
            }
        });
        return escaped.toString();
    }
}
