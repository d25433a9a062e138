package dev.praetor.agent.config;

import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.discover.DiscoverSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports settings that are accepted but not implemented, so that nobody relies on them. Pure. */
final class UnimplementedSettings {

    private UnimplementedSettings() {}

    /** Returns one message per setting, in declaration order. */
    static List<String> warnings(Settings settings) {
        List<String> lines = new ArrayList<>();
        for (Key<?> key : IgnoredKeys.UNIMPLEMENTED.keys()) {
            if (!key.description().isEmpty() && isRequested(settings, key)) {
                lines.add(key + " has no effect: " + key.description());
            }
        }
        for (Key<List<String>> key : RemoteAddresses.JOIN_LISTS) {
            List<String> entries = settings.get(key);
            for (int i = 0; i < entries.size(); i++) {
                String problem = DiscoverSpec.isSpec(entries.get(i)) ? DiscoverSpec.problem(entries.get(i)) : null;
                if (problem != null) {
                    lines.add(key + " entry " + (i + 1) + " has no effect: " + problem);
                }
            }
        }
        return lines;
    }

    static void warnAboutEnterprise(Settings settings, List<String> warnings) {
        for (Key<?> key : IgnoredKeys.ENTERPRISE.keys()) {
            if (settings.has(key)) {
                warnings.add("\"" + key + "\" is a Consul Enterprise configuration and will have no effect");
            }
        }
    }

    private static boolean isRequested(Settings settings, Key<?> key) {
        Object value = settings.find(key);
        return value instanceof Boolean ? !value.equals(key.defaultValue()) : isSet(value);
    }

    /** Returns false for an empty string or list, and for an object that contains only empty values. */
    private static boolean isSet(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case String text -> !text.isEmpty();
            case List<?> list -> !list.isEmpty();
            case Map<?, ?> map -> map.values().stream().anyMatch(UnimplementedSettings::isSet);
            default -> true;
        };
    }
}
