package dev.praetor.client;

import java.util.List;
import java.util.Optional;

/**
 * Reads and writes config entries.
 *
 * {@snippet lang = java :
 * client.configEntries().put(ConfigEntry.of("service-defaults", "orders", Map.of("Protocol", "http")));
 * ConfigEntry seen = client.configEntries().get("service-defaults", "orders").orElseThrow();
 * boolean written = client.configEntries().replace(seen.with("Protocol", "grpc"));
 * }
 *
 * <p>Thread-safe.
 */
public interface ConfigEntries {
    /**
     * Returns an entry.
     *
     * @param kind the kind, such as {@code service-defaults}
     * @param name the name
     * @return the entry, or empty if it does not exist
     */
    Optional<ConfigEntry> get(String kind, String name);

    /**
     * Returns the entries of a kind that the token may read.
     *
     * @param kind the kind, such as {@code service-defaults}
     * @return the entries
     */
    List<ConfigEntry> list(String kind);

    /**
     * Writes an entry, replacing any existing one.
     *
     * @param entry the entry
     * @throws RefusedException if the entry is invalid
     */
    void put(ConfigEntry entry);

    /**
     * Writes an entry if the stored one still has the same index (check-and-set). An index of 0 requires that the entry
     * does not exist.
     *
     * @param entry a modified copy of an entry that was read
     * @return {@code true} if it was written, {@code false} if the entry was modified in the meantime
     */
    boolean replace(ConfigEntry entry);

    /**
     * Deletes an entry if it exists.
     *
     * @param kind the kind, such as {@code service-defaults}
     * @param name the name
     */
    void delete(String kind, String name);
}
