package dev.praetor.model.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclBlocks;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.RepeatedKey;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.JsonException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a config entry from a parsed file, so that JSON and HCL give the entry that the HTTP API stores for the same
 * content. Rejects a document of which a part would be lost. Pure.
 */
public final class EntryDocument {

    /** Fields whose values have no schema, by {@link #fieldName}. */
    private static final Set<String> FREE_FORM = Set.of("config", "arguments");

    /** Fields whose keys the user chooses, by {@link #fieldName}. Those keys are case-sensitive. */
    private static final Set<String> MAPS = Set.of("meta", "legacymeta", "subsets", "failover", "add", "set");

    /** Integers up to this size are exact as a double. */
    private static final long MAX_EXACT_INTEGER = 1L << 53;

    private EntryDocument() {}

    /**
     * Reads an entry.
     *
     * @param tree from {@link JsonTree} or {@link Hcl#parseData}
     * @param repeated the keys that the parser found repeated in it
     * @throws JsonException if it is not exactly one valid entry
     */
    public static ConfigEntry read(@Nullable Object tree, List<RepeatedKey> repeated) {
        requireNoLoss(repeated);
        return EntryReader.read(tree instanceof Map<?, ?> fields ? struct(fields, "") : tree);
    }

    /**
     * Rejects repeated keys that lose a value. A second {@code Kind} begins another entry, whatever its value.
     *
     * @param repeated with paths that begin inside the entry
     * @throws JsonException if there is such a key
     */
    public static void requireNoLoss(List<RepeatedKey> repeated) {
        for (RepeatedKey key : repeated) {
            if (key.path().size() == 1 && fieldName(key.path().getFirst()).equals("kind")) {
                throw new JsonException(key.describe() + ": define each config entry separately");
            }
            if (!key.sameValue()) {
                throw new JsonException(key.describe() + " with a different value: remove one of them");
            }
        }
    }

    /** Field names match in any letter case, with or without underscores. */
    private static String fieldName(String key) {
        return key.replace("_", "").toLowerCase(Locale.ROOT);
    }

    private static Map<String, @Nullable Object> struct(Map<?, ?> fields, String path) {
        Map<String, @Nullable Object> out = new LinkedHashMap<>();
        Map<String, String> spellings = new HashMap<>();
        fields.forEach((rawKey, value) -> {
            String key = String.valueOf(rawKey);
            String field = fieldName(key);
            String fieldPath = path + key;
            Object converted = FREE_FORM.contains(field)
                    ? map(value, fieldPath, true)
                    : MAPS.contains(field) ? map(value, fieldPath, false) : typed(value, fieldPath);
            String other = spellings.put(field, key);
            if (other != null && !Objects.equals(out.get(other), converted)) {
                throw new JsonException(GoQuote.quote(path + other) + " and " + GoQuote.quote(fieldPath)
                        + " set the same field to different values: remove one of them");
            }
            out.put(key, converted);
        });
        return out;
    }

    private static @Nullable Object typed(@Nullable Object value, String path) {
        return switch (value) {
            case Map<?, ?> fields -> struct(fields, path + ".");
            case List<?> list -> list.stream().map(each -> typed(each, path)).toList();
            case null, default -> scalar(value);
        };
    }

    /** A map, which HCL may spread over several blocks. */
    private static @Nullable Object map(@Nullable Object value, String path, boolean freeForm) {
        List<?> parts = value instanceof List<?> list ? list : Collections.singletonList(value);
        Map<String, @Nullable Object> out = new LinkedHashMap<>();
        for (Object part : parts) {
            if (!(part instanceof Map<?, ?> members)) {
                return typed(value, path);
            }
            members.forEach((rawKey, member) -> {
                String key = String.valueOf(rawKey);
                Object converted = freeForm ? freeFormValue(member) : typed(member, path + "." + key);
                if (out.containsKey(key) && !Objects.equals(out.get(key), converted)) {
                    throw new JsonException(GoQuote.quote(path + "." + key)
                            + " is set twice with different values: remove one of them");
                }
                out.put(key, converted);
            });
        }
        return out;
    }

    /** A single HCL block is an object, not a list of one. */
    private static @Nullable Object freeFormValue(@Nullable Object value) {
        return switch (value) {
            case HclBlocks blocks when blocks.size() == 1 -> freeFormValue(blocks.getFirst());
            case List<?> list -> list.stream().map(EntryDocument::freeFormValue).toList();
            case Map<?, ?> members -> {
                Map<String, @Nullable Object> out = new LinkedHashMap<>();
                members.forEach((key, member) -> out.put(String.valueOf(key), freeFormValue(member)));
                yield out;
            }
            case null, default -> scalar(value) instanceof Number number ? (Object) number.doubleValue() : value;
        };
    }

    private static @Nullable Object scalar(@Nullable Object value) {
        if (!(value instanceof JsonNumber number)) {
            return value;
        }
        double decimal = number.doubleValue();
        if (Double.isInfinite(decimal)) {
            throw new JsonException("number " + number + " is out of range");
        }
        return Math.abs(decimal) < MAX_EXACT_INTEGER ? (Object) decimal : largeNumber(number);
    }

    /** A large integer keeps all its digits if it fits 64 bits. */
    private static Object largeNumber(JsonNumber number) {
        try {
            return Long.parseLong(number.text());
        } catch (NumberFormatException notAnInteger) {
            return number.doubleValue();
        }
    }
}
