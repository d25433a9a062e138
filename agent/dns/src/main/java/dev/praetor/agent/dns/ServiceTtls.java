package dev.praetor.agent.dns;

import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Service TTLs (semantics.md 10.9). An exact name wins over the longest {@code prefix*} match, and the default is 0.
 * Immutable.
 */
public final class ServiceTtls {

    private final Map<String, Integer> exact = new TreeMap<>();
    private final NavigableMap<String, Integer> prefixes = new TreeMap<>();

    /**
     * @param seconds by service or {@code prefix*}
     */
    public ServiceTtls(Map<String, Integer> seconds) {
        seconds.forEach((name, ttl) -> {
            if (name.endsWith("*")) {
                prefixes.put(name.substring(0, name.length() - 1), ttl);
            } else {
                exact.put(name, ttl);
            }
        });
    }

    /** Returns a service's TTL in seconds. */
    public int of(String service) {
        String name = service.toLowerCase(Locale.ROOT);
        Integer exactTtl = exact.get(name);
        if (exactTtl != null) {
            return exactTtl;
        }
        if (prefixes.isEmpty()) {
            return 0;
        }
        for (int length = name.length(); length >= 0; length--) {
            Integer ttl = prefixes.get(name.substring(0, length));
            if (ttl != null) {
                return ttl;
            }
        }
        return 0;
    }
}
