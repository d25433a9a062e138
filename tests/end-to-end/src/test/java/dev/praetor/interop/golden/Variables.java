package dev.praetor.interop.golden;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves <code>${name}</code> references in a scenario to values saved by earlier steps, agent ports or the scratch
 * directory.
 */
final class Variables {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w+)}");

    private final Map<String, Integer> ports;
    private final String directory;
    private final Map<String, String> saved = new HashMap<>();

    Variables(Map<String, Integer> ports, String directory) {
        this.ports = ports;
        this.directory = directory;
        saved.put("private", "PRIVATE"); // used in the PEM headers of test keys
    }

    Map<String, Integer> ports() {
        return ports;
    }

    int port(String name) {
        return Objects.requireNonNull(ports.get(name));
    }

    void save(String name, @Nullable Object value) {
        saved.put(name, value instanceof BigDecimal number ? number.toPlainString() : String.valueOf(value));
    }

    /** Returns the value with all references in its strings expanded. Unknown names are left unchanged. */
    @Nullable
    Object expand(@Nullable Object value) {
        if (value instanceof String text) {
            return REFERENCE
                    .matcher(text)
                    .replaceAll(match -> Matcher.quoteReplacement(resolve(match.group(1), match.group())));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(this::expand).toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> filled = new LinkedHashMap<>();
            map.forEach((key, item) -> filled.put((String) key, expand(item)));
            return filled;
        }
        return value;
    }

    private String resolve(String name, String defaultValue) {
        if (saved.containsKey(name)) {
            return Objects.requireNonNull(saved.get(name));
        }
        if (ports.containsKey(name)) {
            return String.valueOf(ports.get(name));
        }
        return name.equals("dir") ? directory : defaultValue;
    }
}
