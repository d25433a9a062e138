package dev.praetor.agent.config;

import dev.praetor.agent.config.key.Key;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads typed values from a block that the key table leaves free-form. Errors name the setting's path, and never quote
 * a string that may be a secret. Not thread-safe.
 */
final class FreeFormBlock {

    private final String path;
    private final Map<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> read = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    FreeFormBlock(String path, Map<String, Object> fields) {
        this.path = path;
        // Sources may spell a block's name in different cases, and neither may lose its fields.
        fields.forEach((key, value) -> this.fields.compute(
                key,
                (_, earlier) -> earlier instanceof Map<?, ?> && value instanceof Map<?, ?>
                        ? Merge.of(Settings.mapOf(earlier), Settings.mapOf(value))
                        : value));
    }

    private @Nullable Object find(String key) {
        read.add(key);
        return fields.get(key);
    }

    /** Returns a field's value, or its default if it is absent or an empty string. Numbers must not be negative. */
    @SuppressWarnings("unchecked") // KeyGroup ties each kind to its Java type
    <T> T get(Key<T> key) throws ConfigException {
        Object value = switch (key.kind()) {
            case STRING -> text(key.name(), (String) key.defaultValue());
            case STRINGS -> strings(key.name(), (List<String>) key.defaultValue());
            case BOOL -> flag(key.name(), (Boolean) key.defaultValue());
            case INT -> count(key.name(), (Integer) key.defaultValue());
            case DURATION -> duration(key.name(), (Duration) key.defaultValue());
            default -> throw new IllegalArgumentException("cannot read " + key + " of kind " + key.kind());
        };
        return (T) value;
    }

    private String text(String key, String defaultValue) throws ConfigException {
        return switch (find(key)) {
            case null -> defaultValue;
            case String text -> text.isEmpty() ? defaultValue : text;
            default -> throw invalid(key, "must be a string");
        };
    }

    /** Rejects an empty list, which usually comes from a template with a missing variable. */
    private List<String> strings(String key, List<String> defaultValue) throws ConfigException {
        return switch (find(key)) {
            case null -> defaultValue;
            case List<?> list
            when !list.isEmpty() && list.stream().allMatch(String.class::isInstance) ->
                list.stream().map(String::valueOf).toList();
            default -> throw invalid(key, "must be a list of one or more strings");
        };
    }

    private boolean flag(String key, boolean defaultValue) throws ConfigException {
        return switch (find(key)) {
            case null -> defaultValue;
            case Boolean flag -> flag;
            default -> throw invalid(key, "must be true or false");
        };
    }

    private int count(String key, int defaultValue) throws ConfigException {
        Object value = find(key);
        if (value == null) {
            return defaultValue;
        }
        Number number = FreeFormValues.number(value);
        if (number == null || number.intValue() < 0 || number.intValue() != number.doubleValue()) {
            throw invalid(key, "must be a whole number of 0 or more, not " + describe(value));
        }
        return number.intValue();
    }

    private Duration duration(String key, Duration defaultValue) throws ConfigException {
        Object value = find(key);
        if (value == null || value.equals("")) {
            return defaultValue;
        }
        try {
            Duration duration = GoDuration.parse(FreeFormValues.format(value));
            if (duration.isNegative()) {
                throw invalid(key, "must not be negative, but is " + describe(value));
            }
            return duration;
        } catch (GoParseException malformed) {
            throw invalid(key, "must be a duration such as \"1h\", not " + describe(value));
        }
    }

    Path directory(Key<String> key) throws ConfigException {
        try {
            return Path.of(get(key));
        } catch (InvalidPathException malformed) {
            throw invalid(key, "is not a valid path: " + malformed.getReason());
        }
    }

    /** Returns a nested block, which is empty if it is absent. */
    FreeFormBlock block(String key) throws ConfigException {
        List<FreeFormBlock> blocks = blocks(key);
        if (blocks.size() > 1) {
            throw invalid(key, "may appear only once");
        }
        return blocks.isEmpty() ? new FreeFormBlock(path + "." + key, Map.of()) : blocks.getFirst();
    }

    /** Returns the blocks of a list, or a single block as a list. */
    List<FreeFormBlock> blocks(String key) throws ConfigException {
        Object value = find(key);
        List<?> items = value == null ? List.of() : value instanceof List<?> list ? list : List.of(value);
        List<FreeFormBlock> blocks = new ArrayList<>();
        for (Object item : items) {
            if (!(item instanceof Map<?, ?>)) {
                throw invalid(key, "must be a block");
            }
            String position = items.size() > 1 ? "[" + blocks.size() + "]" : "";
            blocks.add(new FreeFormBlock(path + "." + key + position, Settings.mapOf(item)));
        }
        return blocks;
    }

    /** Returns all fields, which must be strings. */
    Map<String, String> pairs() throws ConfigException {
        Map<String, String> pairs = new TreeMap<>();
        for (String key : fields.keySet()) {
            pairs.put(key, text(key, ""));
        }
        return pairs;
    }

    /** Returns whether any field is a non-empty string. */
    boolean hasText() {
        return fields.values().stream().anyMatch(value -> value instanceof String text && !text.isEmpty());
    }

    /** Rejects the keys that have not been read. */
    void requireKnownKeys() throws ConfigException {
        for (String key : fields.keySet()) {
            if (!read.contains(key)) {
                throw new ConfigException("invalid config key " + path + "." + key);
            }
        }
    }

    ConfigException invalid(Key<?> key, String problem) {
        return invalid(key.name(), problem);
    }

    ConfigException invalid(String key, String problem) {
        return new ConfigException(path + "." + key + " " + problem);
    }

    private static String describe(Object value) {
        return value instanceof Map<?, ?> || value instanceof List<?>
                ? "a block or list"
                : GoQuote.quote(Excerpt.of(FreeFormValues.format(value)));
    }
}
