package dev.praetor.model.config.batch;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Finds the {@code Meta} keys of an entry that look like a {@link ServicePolicy} but have no effect. They are stored,
 * because Consul accepts them and a later release may know them. The messages are ASCII, for use in HTTP headers. Pure.
 */
public final class MetaWarnings {

    private static final List<String> POLICIES = List.of(ServicePolicy.FLAP_WINDOW, ServicePolicy.PROTECT_THRESHOLD);
    private static final int MAX_WARNINGS = 10;

    private MetaWarnings() {}

    /** Returns the warnings for a valid entry. */
    public static List<String> of(ConfigEntry entry) {
        Map<String, String> meta = entry.meta();
        if (meta == null) {
            return List.of();
        }
        return meta.keySet().stream()
                .filter(key -> key.toLowerCase(Locale.ROOT).startsWith("praetor"))
                .filter(key -> !(entry instanceof ServiceConfigEntry && POLICIES.contains(key)))
                .sorted()
                .limit(MAX_WARNINGS)
                .map(key -> "Meta key " + GoQuote.quoteAscii(key) + " has no effect; Praetor reads only "
                        + String.join(" and ", POLICIES) + ", in service-defaults entries")
                .toList();
    }
}
