package dev.praetor.model.config.intention;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A {@code service-intentions} entry, which controls access to a destination service.
 *
 * @param name {@code *} for all services
 * @param sources in descending order of precedence
 */
@GoStruct("ServiceIntentionsConfigEntry")
public record ServiceIntentionsConfigEntry(
        String kind,
        String name,
        @Nullable List<SourceIntention> sources,
        @Key("JWT") @OmitEmpty @Nullable IntentionJWTRequirement jwt,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "service-intentions";

    public ServiceIntentionsConfigEntry {
        kind = KIND;
    }

    @Override
    public ServiceIntentionsConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ServiceIntentionsConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }

    /** Returns the names of all JWT providers that the entry refers to. */
    public SortedSet<String> providers() {
        SortedSet<String> names = new TreeSet<>();
        addProviders(jwt, names);
        for (SourceIntention source : Objects.requireNonNullElse(sources, List.<SourceIntention>of())) {
            for (IntentionPermission permission :
                    Objects.requireNonNullElse(source.permissions(), List.<IntentionPermission>of())) {
                addProviders(permission.jwt(), names);
            }
        }
        return names;
    }

    private static void addProviders(@Nullable IntentionJWTRequirement requirement, SortedSet<String> names) {
        if (requirement != null && requirement.providers() != null) {
            requirement.providers().forEach(provider -> names.add(provider.name()));
        }
    }
}
