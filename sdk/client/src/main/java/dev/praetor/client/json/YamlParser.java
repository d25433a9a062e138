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
    private final int[] offsets;
    private final Layout layout;
    private int at;

    /** The offsets of the value that was read last, and of the end of its last line. */
    private int valueStart;

    private int valueEnd;
    private int lineEnd;

    private YamlParser(String text, Layout layout) {
        this.layout = layout;
        int offset = text.startsWith("\uFEFF") ? 1 : 0;
        lines = new ArrayList<>(text.substring(offset).lines().toList());
        endsWithLineBreak = text.endsWith("\n");
        offsets = new int[lines.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = offset;
            offset += lines.get(i).length();
            offset += text.startsWith("\r\n", offset) ? 2 : 1;
        }
    }

    /** @throws JsonException if the text is invalid or unsupported; the message gives the line number */
    static @Nullable Object read(String text) {
        return read(text, new Layout()).tree();
    }

    /** Returns the root value with its position, and adds all other positions to {@code layout}. */
    static Layout.Member read(String text, Layout layout) {
        YamlParser parser = new YamlParser(text, layout);
        if (parser.indent() == 0 && parser.line().rest().equals("---")) {
            parser.at++;
        }
        Object tree = parser.block(0, 0);
        if (parser.indent() >= 0) {
            throw parser.line().error("unexpected indentation, continuation line or second document");
        }
        return parser.member("", tree, 0, 0);
    }

    private Layout.Member member(String name, @Nullable Object tree, int start, int indent) {
        return new Layout.Member(name, tree, start, valueStart, valueEnd, lineEnd, indent);
    }

    /** Notes the position of a value that ends on the current line. */
    private void locate(int start, int end) {
        valueStart = start;
        valueEnd = end;
        lineEnd = offsets[at] + lines.get(at).length();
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
        return new YamlLine(lines.get(at), at + 1, offsets[at], layout);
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
        boolean isList = isListItem(lines.get(at));
        if (!isList && (BLOCK_SCALAR.matcher(line().rest()).matches() || line().key() == null)) {
            return inline(line(), minIndent);
        }
        int start = offsets[at] + indent;
        Object tree = isList ? list(indent, depth) : map(indent, depth);
        valueStart = start;
        valueEnd = lineEnd;
        return tree;
    }

    private List<@Nullable Object> list(int indent, int depth) {
        List<@Nullable Object> elements = new ArrayList<>();
        while (indent() == indent && isListItem(lines.get(at))) {
            // Without its dash, an item is an ordinary block that is indented further.
            lines.set(at, lines.get(at).replaceFirst("-", " "));
            int start = offsets[at] + indent;
            locate(start + 1, start + 1);
            Object element = block(indent + 1, depth + 1);
            elements.add(element);
            layout.add(elements, member("", element, start, indent));
        }
        return elements;
    }

    private Map<String, @Nullable Object> map(int indent, int depth) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (indent() == indent) {
            int start = offsets[at] + indent;
            YamlLine line = line();
            String key = line.key();
            if (key == null) {
                throw line.error("expected 'key: value'");
            }
            if (line.rest().isEmpty()) {
                locate(line.endOffset(), line.endOffset());
                at++;
                boolean unindentedList = indent() == indent && isListItem(lines.get(at));
                line.put(members, key, block(unindentedList ? indent : indent + 1, depth + 1));
            } else {
                line.put(members, key, inline(line, indent + 1));
            }
            layout.add(members, member(key, members.get(key), start, indent));
        }
        return members;
    }

    private @Nullable Object inline(YamlLine line, int minIndent) {
        int start = line.nextOffset();
        String header = line.rest();
        if (BLOCK_SCALAR.matcher(header).matches()) {
            locate(start, start + header.length());
            at++;
            return blockScalar(header, minIndent);
        }
        Object value = line.value();
        locate(start, line.endOffset());
        at++;
        return value;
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
            locate(valueStart, offsets[at] + line.length());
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
