package dev.praetor.client.json;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Lets a list or object be given as a string, so that a single key can hold it. */
public final class Composite {
    static final String BYTE_ORDER_MARK = "\uFEFF";

    private Composite() {}

    /** Parses a string that contains a JSON or YAML object or list. Returns any other tree unchanged. */
    public static Object opened(Object tree, String place) {
        if (!(tree instanceof String text)) {
            return tree;
        }
        try {
            String bare = bare(text);
            Object opened = isJson(bare) ? JsonText.read(bare) : YamlParser.read(text);
            return opened instanceof Map || opened instanceof List ? opened : tree;
        } catch (JsonException invalid) {
            throw place.isEmpty() ? invalid : new JsonException(place + ": " + invalid.getMessage());
        }
    }

    /** Removes the byte-order mark that some editors add, and the surrounding whitespace. */
    private static String bare(String text) {
        return (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).strip();
    }

    static boolean isJson(String bare) {
        return bare.startsWith("{") || bare.startsWith("[");
    }

    /** Whether a list's text, without surrounding whitespace, is neither JSON nor YAML. */
    static boolean isCommaSeparated(String bare) {
        return !isJson(bare) && bare.lines().noneMatch(YamlParser::isListItem);
    }

    /** Like {@link #opened}, but a string that is neither a JSON nor a YAML list is split at its commas. */
    static Object openedList(Object tree, String place) {
        if (!(tree instanceof String text)) {
            return tree;
        }
        String bare = bare(text);
        if (!isCommaSeparated(bare)) {
            return opened(tree, place);
        }
        return bare.isEmpty()
                ? List.of()
                : Arrays.stream(bare.split(",", -1)).map(String::strip).toList();
    }

    /** Returns the path of a member, such as {@code pool.size}. */
    static String part(String place, String name) {
        return place.isEmpty() ? name : place + "." + name;
    }
}
