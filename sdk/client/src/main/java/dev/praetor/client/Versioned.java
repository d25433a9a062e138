package dev.praetor.client;

/**
 * A value and its modify index, used for check-and-set by {@link Keys#replace} and {@link Transaction}.
 *
 * {@snippet lang = java :
 * Versioned<Integer> seen = client.keys().read(visits).orElseThrow();
 * boolean written = client.keys().replace(seen, seen.value() + 1); // false: the key has changed
 * }
 *
 * @param <T> the value type
 * @param key the key that was read
 * @param value the value that was read
 * @param index the modify index, which increases with each write to the key
 */
public record Versioned<T>(Key<T> key, T value, long index) {}
