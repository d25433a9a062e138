package dev.praetor.client.keys;

import dev.praetor.client.Key;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Versioned;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.json.Fields;
import dev.praetor.client.watch.Permission;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A KV entry as returned by the HTTP API.
 *
 * @param session the session that holds the key's lock, or empty if it is unlocked
 * @param index the modify index
 * @param flags the unsigned number that applications may store with a key
 */
public record Entry(String key, byte[] value, String session, long index, long flags) {

    /** Returns the entries in a response, or an empty list for a 404. */
    public static List<Entry> parseAll(AgentResponse response) {
        List<Entry> entries = new ArrayList<>();
        if (response.status() != 404) {
            response.list().forEach(each -> entries.add(of(each)));
        }
        return entries;
    }

    /** Returns the permissions to read the relevant keys that are in {@code previous} but not in {@code current}. */
    public static Set<Permission> removed(
            @Nullable AgentResponse previous, AgentResponse current, Predicate<String> relevant) {
        Set<Permission> removed = new HashSet<>();
        if (previous != null) {
            parseAll(previous).stream()
                    .map(Entry::key)
                    .filter(relevant)
                    .forEach(key -> removed.add(Permission.key(key)));
            parseAll(current).forEach(entry -> removed.remove(Permission.key(entry.key)));
        }
        return removed;
    }

    /** Converts a JSON object to an entry. */
    public static Entry of(@Nullable Object tree) {
        if (tree instanceof Map<?, ?> fields
                && fields.get("Key") instanceof String key
                && fields.get("ModifyIndex") instanceof BigDecimal index) {
            byte[] value = fields.get("Value") instanceof String encoded
                    ? Base64.getDecoder().decode(encoded)
                    : new byte[0];
            String session = fields.get("Session") instanceof String holder ? holder : "";
            return new Entry(
                    key, value, session, index.longValue(), Fields.of(fields).number("Flags"));
        }
        throw new UnreadableException("Unexpected response: an entry has no Key or ModifyIndex.");
    }

    /** Returns a check-and-set write. An index of 0 requires that the key does not exist. */
    public static Entry expecting(String key, byte[] value, long index) {
        return new Entry(key, value, "", index, 0);
    }

    public Entry withValue(byte[] changed) {
        return new Entry(key, changed, session, index, flags);
    }

    /** Returns the value as UTF-8 text. */
    public String text() {
        return new String(value, StandardCharsets.UTF_8);
    }

    /** Decodes the value and pairs it with the modify index. */
    <T> Versioned<T> toVersioned(Key<T> key) {
        return new Versioned<>(key, key.decode(value), index);
    }
}
