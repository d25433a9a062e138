package dev.praetor.server.endpoint.config;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.chain.ServiceRouteCodec;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntryBuilder;
import dev.praetor.model.config.chain.ServiceSplitBuilder;
import dev.praetor.model.config.chain.ServiceSplitCodec;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntryBuilder;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntentionCodec;
import dev.praetor.model.config.rule.PermissionCheck;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.table.StateReader;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks that apply only to entries that clients write. Replicated, restored and logged entries skip them, because
 * other releases may have accepted those. For the same reason, a write may keep the mistakes of the entry that it
 * replaces: tools write back the whole entry to change one field, and proxies already cope with the stored mistake.
 */
public final class SubmittedEntries {

    private static final Pattern POSITION = Pattern.compile("\\[\\d+]");

    private SubmittedEntries() {}

    /** Returns why a client may not create an entry, or an empty string. */
    public static String error(ConfigEntry entry, ProxySettingsValidator validator) {
        return String.join("; ", errors(entry, validator));
    }

    /** Returns the mistakes that writing an entry would add to a state, or an empty string. */
    public static String error(ConfigEntry entry, StateReader state, ProxySettingsValidator validator) {
        List<String> errors = errors(entry, validator);
        ConfigEntry stored = ConfigTables.lookup(state).find(entry.kind(), entry.name());
        List<String> storedErrors = errors.isEmpty() || stored == null ? List.of() : errors(stored, validator);
        if (stored == null || storedErrors.isEmpty()) {
            return String.join("; ", errors);
        }
        ConfigEntry changes = changedParts(entry, stored);
        if (changes != null) {
            return error(changes, validator);
        }
        Set<String> known =
                storedErrors.stream().map(SubmittedEntries::withoutPositions).collect(Collectors.toSet());
        return errors.stream()
                .filter(error -> !known.contains(withoutPositions(error)))
                .collect(Collectors.joining("; "));
    }

    private static List<String> errors(ConfigEntry entry, ProxySettingsValidator validator) {
        Stream<String> own = switch (entry) {
            case ServiceIntentionsConfigEntry intentions -> Stream.of(PermissionCheck.error(intentions));
            case ServiceConfigEntry _ -> Stream.of(ServicePolicy.error(entry.meta()));
            default -> Stream.empty();
        };
        return Stream.concat(own.filter(error -> !error.isEmpty()), validator.errors(entry).stream())
                .toList();
    }

    private static String withoutPositions(String error) {
        return POSITION.matcher(error).replaceAll("");
    }

    /**
     * Blanks the stored routes, splits or permissions, or returns null for other kinds. Their checks end at the first
     * error, so a stored mistake would hide a new one.
     */
    private static @Nullable ConfigEntry changedParts(ConfigEntry entry, ConfigEntry stored) {
        if (entry instanceof ServiceRouterConfigEntry router && stored instanceof ServiceRouterConfigEntry old) {
            return ServiceRouterConfigEntryBuilder.from(router)
                    .routes(blanked(router.routes(), old.routes(), route -> route, ServiceRouteCodec.ZERO))
                    .build();
        }
        if (entry instanceof ServiceSplitterConfigEntry splitter && stored instanceof ServiceSplitterConfigEntry old) {
            return ServiceSplitterConfigEntryBuilder.from(splitter)
                    .splits(blanked(
                            splitter.splits(),
                            old.splits(),
                            split -> ServiceSplitBuilder.from(split).weight(0).build(),
                            ServiceSplitCodec.ZERO))
                    .build();
        }
        if (entry instanceof ServiceIntentionsConfigEntry next && stored instanceof ServiceIntentionsConfigEntry old) {
            return ServiceIntentionsConfigEntryBuilder.from(next)
                    .sources(blanked(
                            next.sources(),
                            old.sources(),
                            source -> List.of(source.name(), source.peer(), Lists.orEmpty(source.permissions())),
                            SourceIntentionCodec.ZERO))
                    .build();
        }
        return null;
    }

    /** Replaces the parts that are stored, so that the others keep their positions in error messages. */
    private static <T> List<T> blanked(
            @Nullable List<T> parts, @Nullable List<T> stored, Function<T, Object> identity, T blank) {
        Set<Object> known = Lists.orEmpty(stored).stream().map(identity).collect(Collectors.toSet());
        return Lists.orEmpty(parts).stream()
                .map(part -> known.contains(identity.apply(part)) ? blank : part)
                .toList();
    }
}
