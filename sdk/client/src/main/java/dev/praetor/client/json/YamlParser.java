package dev.praetor.client.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the subset of YAML that configuration files use into a {@link JsonText} tree. Scalars stay strings, because
 * the adapters convert them by the declared type. Anchors, tags, multiple documents, and plain, quoted or flow values
 * that span lines are rejected instead of being misread. Not thread-safe.
 */
final class YamlParser {
    static final int MAX_DEPTH = 100;

    private static final Pattern BLOCK_SCALAR = Pattern.compile("[|>][+-]?");

    private final List<String> lines;
    private final boolean endsWithLineBreak;
    private int at;

    private YamlParser(String text) {
        lines = new ArrayList<>(text.replaceFirst("^\uFEFF", "").lines().toList());
        endsWithLineBreak = text.endsWith("\n");
    }

    /** @throws JsonException if the text is invalid or unsupported; the message gives the line number */
    static @Nullable Object read(String text) {
        YamlParser parser = new YamlParser(text);
        if (parser.indent() == 0 && parser.line().rest().equals("---")) {
            parser.at++;
        }
        Object tree = parser.block(0, 0);
        if (parser.indent() >= 0) {
            throw parser.line().error("unexpected indentation, continuation line or second document");
        }
        return tree;
    }

    static boolean isListItem(String line) {
        String bare = line.stripLeading();
        return bare.equals("-") || bare.startsWith("- ");
    }

    /** Skips blank lines and comments, and returns the indentation of the next line, or -1 at the end. */
    private int indent() {
        while (at < lines.size()
                && (lines.get(at).isBlank() || lines.get(at).stripLeading().startsWith("#"))) {
            at++;
        }
        if (at == lines.size()) {
            return -1;
        }
        int indent = spaces(lines.get(at));
        if (lines.get(at).charAt(indent) == '\t') {
            throw line().error("tabs cannot be used for indentation");
        }
        return indent;
    }

    private static int spaces(String line) {
        int count = 0;
        while (count < line.length() && line.charAt(count) == ' ') {
            count++;
        }
        return count;
    }

    private YamlLine line() {
        return new YamlLine(lines.get(at), at + 1);
    }

    /** Reads the value that starts on the next line, or null if that line is indented less than {@code minIndent}. */
    private @Nullable Object block(int minIndent, int depth) {
        int indent = indent();
        if (indent < minIndent) {
            return null;
        }
        if (depth > MAX_DEPTH) {
            throw line().error("nested more than " + MAX_DEPTH + " levels deep");
        }
        if (isListItem(lines.get(at))) {
            return list(indent, depth);
        }
        if (BLOCK_SCALAR.matcher(line().rest()).matches() || line().key() == null) {
            return inline(line(), minIndent);
        }
        return map(indent, depth);
    }

    private List<@Nullable Object> list(int indent, int depth) {
        List<@Nullable Object> elements = new ArrayList<>();
        while (indent() == indent && isListItem(lines.get(at))) {
            // Without its dash, an item is an ordinary block that is indented further.
            lines.set(at, lines.get(at).replaceFirst("-", " "));
            elements.add(block(indent + 1, depth + 1));
        }
        return elements;
    }

    private Map<String, @Nullable Object> map(int indent, int depth) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (indent() == indent) {
            YamlLine line = line();
            String key = line.key();
            if (key == null) {
                throw line.error("expected 'key: value'");
            }
            if (line.rest().isEmpty()) {
                at++;
                boolean unindentedList = indent() == indent && isListItem(lines.get(at));
                line.put(members, key, block(unindentedList ? indent : indent + 1, depth + 1));
            } else {
                line.put(members, key, inline(line, indent + 1));
            }
        }
        return members;
    }

    private @Nullable Object inline(YamlLine line, int minIndent) {
        at++;
        String header = line.rest();
        return BLOCK_SCALAR.matcher(header).matches() ? blockScalar(header, minIndent) : line.value();
    }

    private String blockScalar(String header, int minIndent) {
        StringBuilder text = new StringBuilder();
        int indent = -1;
        int breaks = 0;
        boolean foldable = false;
        for (; at < lines.size(); at++) {
            String line = lines.get(at);
            if (line.isBlank() && (indent < 0 || line.length() <= indent)) {
                breaks++;
                continue;
            }
            if (spaces(line) < Math.max(indent, minIndent)) {
                break;
            }
            indent = indent < 0 ? spaces(line) : indent;
            boolean folds = header.startsWith(">") && !Character.isWhitespace(line.charAt(indent));
            text.append(!(folds && foldable) ? "\n".repeat(breaks) : breaks == 1 ? " " : "\n".repeat(breaks - 1));
            text.append(line, indent, line.length());
            foldable = folds;
            breaks = 1;
        }
        if (at == lines.size() && !endsWithLineBreak) {
            breaks = Math.max(0, breaks - 1);
        }
        int kept = header.endsWith("+") ? breaks : header.endsWith("-") || indent < 0 ? 0 : Math.min(1, breaks);
        return text + "\n".repeat(kept);
    }
}
