package dev.praetor.client.keys;

import dev.praetor.client.json.Fields;
import dev.praetor.client.json.JsonText;
import java.math.BigInteger;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One operation of a transaction.
 *
 * @param description a description for error messages
 * @param tree the operation's JSON
 */
public record Operation(String description, Map<String, Object> tree) {

    /** The flags with which Consul's clients mark a lock. They reject a key that has other flags. */
    public static final long LOCK_FLAGS = 3304740253564472344L;

    private static Operation of(String description, String verb, String key, Map<String, ?> extraFields) {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("Verb", verb, "Key", key));
        fields.putAll(extraFields);
        return new Operation(description + " " + key, Map.of("KV", fields));
    }

    private static String encoded(byte[] value) {
        return Base64.getEncoder().encodeToString(value);
    }

    static Operation put(String key, byte[] value) {
        return of("put", "set", key, Map.of("Value", encoded(value)));
    }

    /** Writes an entry if the key still has the entry's index. */
    public static Operation replace(Entry entry) {
        Map<String, Object> fields =
                new LinkedHashMap<>(Map.of("Value", encoded(entry.value()), "Index", entry.index()));
        if (entry.flags() != 0) {
            fields.put("Flags", new BigInteger(Long.toUnsignedString(entry.flags())));
        }
        return of("replace", "cas", entry.key(), fields);
    }

    /** Deletes a key if it still has the entry's index. */
    public static Operation delete(Entry entry) {
        return of("delete", "delete-cas", entry.key(), Map.of("Index", entry.index()));
    }

    static Operation delete(String key) {
        return of("delete", "delete", key, Map.of());
    }

    static Operation checkIndex(String key, long index) {
        return of("unchanged", "check-index", key, Map.of("Index", index));
    }

    /** Checks that the session holds the key's lock. */
    public static Operation checkSession(String key, String session) {
        return of("held", "check-session", key, Map.of("Session", session));
    }

    /** Acquires the key's lock. Also succeeds if the session already holds it. */
    public static Operation lock(String key, String session) {
        return of("lock", "lock", key, Map.of("Session", session, "Flags", LOCK_FLAGS));
    }

    String key() {
        return Fields.of(tree).object("KV").text("Key");
    }

    @Override
    public String toString() {
        return JsonText.write(tree);
    }
}
