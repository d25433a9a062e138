package dev.praetor.client;

import java.util.HashMap;
import java.util.Map;

/**
 * A config entry, such as the defaults or intentions of a service.
 *
 * {@snippet lang = java :
 * ConfigEntry defaults = ConfigEntry.of("service-defaults", "orders", Map.of("Protocol", "http"));
 * client.configEntries().put(defaults.with("Meta", Map.of("team", "shop")));
 * }
 *
 * @param kind the kind, such as {@code service-defaults}
 * @param name the name
 * @param fields the other fields by their JSON names, as maps, lists, strings, numbers and booleans
 * @param index the modify index, or 0 for an entry that was not read from the cluster
 */
public record ConfigEntry(String kind, String name, Map<String, Object> fields, long index) {
    /** Creates an entry with an immutable copy of the fields. */
    public ConfigEntry {
        fields = Map.copyOf(fields);
    }

    /**
     * Returns a new entry.
     *
     * @param kind the kind, such as {@code service-defaults}
     * @param name the name
     * @param fields the other fields by their JSON names
     * @return the entry
     */
    public static ConfigEntry of(String kind, String name, Map<String, ?> fields) {
        return new ConfigEntry(kind, name, Map.copyOf(fields), 0);
    }

    /**
     * Sets a field.
     *
     * @param field the JSON name, such as {@code Protocol}
     * @param value a map, list, string, number or boolean
     * @return a modified copy with the same index
     */
    public ConfigEntry with(String field, Object value) {
        Map<String, Object> changed = new HashMap<>(fields);
        changed.put(field, value);
        return new ConfigEntry(kind, name, changed, index);
    }

    /** Returns the kind and name. Omits the fields, because some kinds contain private keys. */
    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
