package dev.praetor.server.endpoint.config;

import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.PermissionCheck;
import dev.praetor.model.intention.Intentions;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.table.StateReader;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks that apply only to entries that clients write. Replicated, restored and logged entries skip them, because
 * other releases may have accepted those. For the same reason, a write may keep the mistakes of the entry that it
 * replaces: tools write back the whole entry to change one field, and proxies already cope with the stored mistake.
 */
public final class SubmittedEntries {

    private SubmittedEntries() {}

    /** Returns why a client may not create an entry, or an empty string. */
    public static String error(ConfigEntry entry, ProxySettingsValidator validator) {
        return addedMistakes(entry, null, validator);
    }

    /** Returns the mistakes that writing an entry would add to a state, or an empty string. */
    public static String error(ConfigEntry entry, StateReader state, ProxySettingsValidator validator) {
        return addedMistakes(entry, ConfigTables.lookup(state).find(entry.kind(), entry.name()), validator);
    }

    private static String addedMistakes(
            ConfigEntry entry, @Nullable ConfigEntry stored, ProxySettingsValidator validator) {
        Stream<String> own = switch (entry) {
            case ServiceIntentionsConfigEntry intentions ->
                Stream.of(Intentions.paddedNameError(intentions, stored), PermissionCheck.error(intentions, stored));
            case ServiceConfigEntry _ -> Stream.of(ServicePolicy.error(changedMeta(entry, stored)));
            default -> Stream.empty();
        };
        return Stream.concat(own.filter(error -> !error.isEmpty()), validator.errors(entry, stored).stream())
                .collect(Collectors.joining("; "));
    }

    private static @Nullable Map<String, String> changedMeta(ConfigEntry entry, @Nullable ConfigEntry stored) {
        if (entry.meta() == null || stored == null || stored.meta() == null) {
            return entry.meta();
        }
        Map<String, String> changed = new HashMap<>(entry.meta());
        changed.entrySet().removeAll(stored.meta().entrySet());
        return changed;
    }
}
