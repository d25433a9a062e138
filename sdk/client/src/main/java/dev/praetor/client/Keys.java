package dev.praetor.client;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * The cluster's key/value store.
 *
 * {@snippet lang = java :
 * client.keys().put("app/color", "blue");
 * String color = client.keys().get("app/color").orElse("grey");
 * SortedMap<String, String> all = client.keys().list("app/");
 * }
 *
 * <p>Except for the watch methods, every method blocks until the cluster responds and throws a {@link PraetorException}
 * on failure. A missing key is not a failure. Key names are paths without a leading slash, such as {@code app/color}.
 * Thread-safe.
 */
public interface Keys {

    /**
     * Returns the value of a key as a string.
     *
     * @param key the key name
     * @return the value, or empty if the key does not exist
     */
    Optional<String> get(String key);

    /**
     * Returns the value of a key.
     *
     * @param <T> the value type
     * @param key the key
     * @return the value, or empty if the key does not exist
     * @throws UnreadableException if the stored value does not match the key's type
     */
    <T> Optional<T> get(Key<T> key);

    /**
     * Returns the value of a key with its modify index, for use with {@link #replace} and
     * {@link Transaction#unchanged}.
     *
     * @param <T> the value type
     * @param key the key
     * @return the versioned value, or empty if the key does not exist
     * @throws UnreadableException if the stored value does not match the key's type
     */
    <T> Optional<Versioned<T>> read(Key<T> key);

    /**
     * Writes a string, replacing any existing value.
     *
     * @param key the key name
     * @param value the value, at most 512 KiB unless the servers allow more
     */
    void put(String key, String value);

    /**
     * Writes a value, replacing any existing value.
     *
     * @param <T> the value type
     * @param key the key
     * @param value the value to store
     */
    <T> void put(Key<T> key, T value);

    /**
     * Writes a string that the servers delete after a time. Writing the same value again renews it without firing
     * watches. A write without a TTL makes the key permanent.
     *
     * @param key the key name
     * @param value the value
     * @param ttl the time to live, from one second to 365 days
     * @throws RefusedException if the agent or a server does not support TTLs; nothing is written
     */
    default void put(String key, String value, Duration ttl) {
        put(Key.text(key), value, ttl);
    }

    /**
     * Writes a value that the servers delete after a time.
     *
     * @param <T> the value type
     * @param key the key
     * @param value the value to store
     * @param ttl the time to live, from one second to 365 days
     * @see #put(String, String, Duration)
     */
    <T> void put(Key<T> key, T value, Duration ttl);

    /**
     * Writes a value if the key does not exist.
     *
     * @param <T> the value type
     * @param key the key
     * @param value the value to store
     * @return {@code true} if the value was written, {@code false} if the key already exists
     */
    <T> boolean putIfAbsent(Key<T> key, T value);

    /**
     * Writes a value if the key has not been modified since it was read (check-and-set). A document is
     * {@linkplain Key#edit edited}, so it keeps its field names and unknown fields.
     *
     * @param <T> the value type
     * @param seen the result of an earlier {@link #read}
     * @param value the value to store
     * @return {@code true} if the value was written, {@code false} if the key was modified in the meantime
     */
    <T> boolean replace(Versioned<T> seen, T value);

    /**
     * Atomically updates a value with the given function, retrying if the key is modified concurrently. A document is
     * {@linkplain Key#edit edited}, so it keeps its field names and unknown fields.
     *
     * {@snippet lang = java :
     * Key<Integer> visits = Key.json("app/visits", Integer.class);
     * int now = client.keys().updateAndGet(visits, 0, count -> count + 1);
     * }
     *
     * @param <T> the value type
     * @param key the key
     * @param whenAbsent the value to start from if the key does not exist
     * @param change computes the new value; may be called more than once
     * @return the value that was written
     */
    <T> T updateAndGet(Key<T> key, T whenAbsent, UnaryOperator<T> change);

    /**
     * Returns all keys under a prefix, with their values as strings.
     *
     * @param prefix the key prefix, such as {@code app/}
     * @return the values that the token may read, by full key name; empty if no key matches
     * @throws RefusedException if the result is empty and the token may not read the prefix
     */
    SortedMap<String, String> list(String prefix);

    /**
     * Writes several keys atomically. Readers see either all of the values or none of them.
     *
     * @param values the values by key name, at most 128
     * @throws IllegalArgumentException if there are more than 128 values
     */
    void putAll(Map<String, String> values);

    /**
     * Deletes a key if it exists.
     *
     * @param key the key name
     */
    void delete(String key);

    /**
     * Deletes all keys under a prefix.
     *
     * @param prefix a non-empty key prefix, such as {@code app/}
     */
    void deleteAll(String prefix);

    /**
     * Watches the string value of a key. The key does not have to exist.
     *
     * @param key the key name
     * @return a watch whose value is empty while the key does not exist
     */
    Watch<Optional<String>> watch(String key);

    /**
     * Watches the value of a key. The key does not have to exist. If a stored value does not match the key's type, the
     * watch keeps its previous value and notifies {@link Watch#onProblem}.
     *
     * @param <T> the value type
     * @param key the key
     * @return a watch whose value is empty while the key does not exist
     */
    <T> Watch<Optional<T>> watch(Key<T> key);

    /**
     * Watches the string values of all keys under a prefix, using one connection for any number of keys.
     *
     * @param prefix the key prefix, such as {@code features/}
     * @return a watch whose value is empty while no key matches
     */
    Watch<SortedMap<String, String>> watchAll(String prefix);
}
