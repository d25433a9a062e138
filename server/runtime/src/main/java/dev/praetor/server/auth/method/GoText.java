package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.json.JsonNumber;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats JSON values and their types as Go does in error messages. Pure. */
final class GoText {

    private GoText() {}

    /** Formats a value like {@code %v}: {@code map[a:1 b:[x]]}. */
    static String of(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> sorted = new TreeMap<>();
                map.forEach((key, each) -> sorted.put(String.valueOf(key), each));
                yield sorted.entrySet().stream()
                        .map(entry -> entry.getKey() + ":" + of(entry.getValue()))
                        .collect(Collectors.joining(" ", "map[", "]"));
            }
            case List<?> list -> list.stream().map(GoText::of).collect(Collectors.joining(" ", "[", "]"));
            case JsonNumber number -> GoNumbers.general(number.doubleValue());
            case Double number -> GoNumbers.general(number);
            default -> value.toString();
        };
    }

    /** Formats a value's type like {@code %T}. */
    static String type(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case Map<?, ?> map -> "map[string]interface {}";
            case List<?> list -> "[]interface {}";
            case String text -> "string";
            case Boolean flag -> "bool";
            default -> "float64";
        };
    }
}
