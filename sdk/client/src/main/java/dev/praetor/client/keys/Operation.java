package dev.praetor.client.keys;

import dev.praetor.client.json.JsonText;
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

    static Operation replace(String key, byte[] value, long index) {
        return of("replace", "cas", key, Map.of("Value", encoded(value), "Index", index));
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
        return of("lock", "lock", key, Map.of("Session", session));
    }

    @Override
    public String toString() {
        return JsonText.write(tree);
    }
}
