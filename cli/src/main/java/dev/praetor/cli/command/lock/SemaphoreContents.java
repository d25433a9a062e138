package dev.praetor.cli.command.lock;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.JsonMismatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The value of a semaphore's coordinating key, in the format that all Consul clients use:
 * {@code {"Limit":2,"Holders":{"<session>":true}}}. Immutable.
 *
 * @param holders session IDs
 */
record SemaphoreContents(long limit, Set<String> holders) {

    /**
     * Parses the key's value, matching field names case-insensitively. An empty value means no holders and the given
     * limit.
     *
     * @throws LockException with Go's message if the value is malformed
     */
    static SemaphoreContents parse(byte[] value, long limit) throws LockException {
        if (value.length == 0) {
            return new SemaphoreContents(limit, Set.of());
        }
        try {
            return of(JsonTree.parse(value));
        } catch (JsonSyntaxException failure) {
            throw new LockException("lock decoding failed: " + failure.getMessage());
        }
    }

    private static SemaphoreContents of(@Nullable Object tree) {
        if (tree != null && !(tree instanceof Map)) {
            throw JsonMismatch.of(tree, "value of type api.semaphoreLock");
        }
        long limit = 0;
        Set<String> holders = Set.of();
        for (Map.Entry<?, ?> field : tree instanceof Map<?, ?> fields ? fields.entrySet() : Set.<Map.Entry<?, ?>>of()) {
            switch (String.valueOf(field.getKey()).toLowerCase(Locale.ROOT)) {
                case "limit" -> limit = field.getValue() == null ? limit : number(field.getValue());
                case "holders" -> holders = field.getValue() == null ? Set.of() : holders(field.getValue());
                default -> {}
            }
        }
        return new SemaphoreContents(limit, holders);
    }

    private static long number(Object content) {
        String expected = "struct field semaphoreLock.Limit of type int";
        if (!(content instanceof JsonNumber number)) {
            throw JsonMismatch.of(content, expected);
        }
        try {
            return Long.parseLong(number.text());
        } catch (NumberFormatException e) {
            throw JsonMismatch.ofNumber(number, expected);
        }
    }

    private static Set<String> holders(Object content) {
        if (!(content instanceof Map<?, ?> map)) {
            throw JsonMismatch.of(content, "struct field semaphoreLock.Holders of type map[string]bool");
        }
        Set<String> holders = new TreeSet<>();
        for (Map.Entry<?, ?> holder : map.entrySet()) {
            if (holder.getValue() != null && !(holder.getValue() instanceof Boolean)) {
                throw JsonMismatch.of(holder.getValue(), "struct field semaphoreLock.Holders of type bool");
            }
            holders.add(String.valueOf(holder.getKey()));
        }
        return holders;
    }

    /** Returns the holders whose sessions no longer hold any of the keys. */
    Set<String> deadHolders(List<LockEntry> entries) {
        Set<String> dead = new TreeSet<>(holders);
        entries.forEach(entry -> dead.remove(entry.session()));
        return dead;
    }

    boolean isFull() {
        return holders.size() >= limit;
    }

    SemaphoreContents with(String holder) {
        Set<String> updated = new TreeSet<>(holders);
        updated.add(holder);
        return new SemaphoreContents(limit, updated);
    }

    SemaphoreContents without(String holder) {
        Set<String> updated = new TreeSet<>(holders);
        updated.remove(holder);
        return new SemaphoreContents(limit, updated);
    }

    byte[] encode() {
        Map<String, Object> json = new LinkedHashMap<>(Map.of("Limit", limit));
        json.put("Holders", new TreeMap<>(holders.stream().collect(Collectors.toMap(id -> id, _ -> true))));
        return IndentedJson.compact(json);
    }
}
