package dev.praetor.model.config;

import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds config entries by kind and case-insensitive name. */
@FunctionalInterface
public interface EntryLookup {

    @Nullable
    ConfigEntry find(String kind, String name);

    /** Returns a lookup of the given entries. A later entry replaces an earlier one of the same kind and name. */
    static EntryLookup of(Collection<? extends ConfigEntry> entries) {
        Map<EntryId, ConfigEntry> byId = new HashMap<>();
        entries.forEach(entry -> byId.put(new EntryId(entry.kind(), entry.name().toLowerCase(Locale.ROOT)), entry));
        return (kind, name) -> byId.get(new EntryId(kind, name.toLowerCase(Locale.ROOT)));
    }

    default @Nullable ProxyConfigEntry proxyDefaults() {
        return find(ProxyConfigEntry.KIND, "global") instanceof ProxyConfigEntry entry ? entry : null;
    }

    default @Nullable ServiceConfigEntry serviceDefaults(String service) {
        return find(ServiceConfigEntry.KIND, service) instanceof ServiceConfigEntry entry ? entry : null;
    }

    default @Nullable ServiceRouterConfigEntry router(String service) {
        return find(ServiceRouterConfigEntry.KIND, service) instanceof ServiceRouterConfigEntry entry ? entry : null;
    }

    default @Nullable ServiceSplitterConfigEntry splitter(String service) {
        return find(ServiceSplitterConfigEntry.KIND, service) instanceof ServiceSplitterConfigEntry entry
                ? entry
                : null;
    }

    default @Nullable ServiceResolverConfigEntry resolver(String service) {
        return find(ServiceResolverConfigEntry.KIND, service) instanceof ServiceResolverConfigEntry entry
                ? entry
                : null;
    }
}
