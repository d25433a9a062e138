package dev.praetor.state.config;

import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Looks up the {@link ServicePolicy} of local services. */
public final class FindPolicies {
    private FindPolicies() {}

    /** Returns a service's flap window, or zero. */
    public static Duration flapWindow(StateReader state, String service) {
        return ServicePolicy.flapWindow(meta(state, service));
    }

    /** Returns a service's protect threshold, or 0. */
    public static double threshold(StateReader state, String service) {
        return ServicePolicy.protectThreshold(meta(state, service));
    }

    /**
     * Returns the protect thresholds that are set, by lowercase service name.
     *
     * @param services empty for all
     */
    public static Map<String, Double> thresholds(StateReader state, List<String> services) {
        List<ConfigEntry> entries = services.isEmpty()
                ? FindEntries.ofKind(state, ServiceConfigEntry.KIND)
                : services.stream()
                        .map(service -> FindEntries.get(state, ServiceConfigEntry.KIND, service))
                        .filter(Objects::nonNull)
                        .toList();
        Map<String, Double> thresholds = new HashMap<>();
        for (ConfigEntry entry : entries) {
            double threshold = ServicePolicy.protectThreshold(entry.meta());
            if (threshold > 0) {
                thresholds.put(Names.lower(entry.name()), threshold);
            }
        }
        return thresholds;
    }

    /** Returns whether any service has a policy. */
    public static boolean anyIn(StateReader state) {
        return FindEntries.ofKind(state, ServiceConfigEntry.KIND).stream()
                .anyMatch(entry -> ServicePolicy.protectThreshold(entry.meta()) > 0
                        || !ServicePolicy.flapWindow(entry.meta()).isZero());
    }

    /** Returns the index at which any protect threshold last changed, or 0. */
    public static @Unsigned long lastThresholdChange(StateReader state) {
        return Counters.get(state, Counter.THRESHOLD_CHANGE);
    }

    private static @Nullable Map<String, String> meta(StateReader state, String service) {
        ConfigEntry defaults = FindEntries.get(state, ServiceConfigEntry.KIND, service);
        return defaults == null ? null : defaults.meta();
    }
}
