package dev.praetor.model.intention;

import dev.praetor.base.Lists;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.request.RaftIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts the intentions that Consul 1.8 and older stored one by one into {@code service-intentions} entries. Consul
 * enforces such intentions until it has converted them, and then sets {@link #FORMAT_KEY}. Pure.
 */
public final class LegacyIntentions {
    /** The system metadata key that has the value {@link #CONVERTED} once legacy intentions no longer apply. */
    public static final String FORMAT_KEY = "intention-format";

    public static final String CONVERTED = "config-entry";

    private static final String ALL = Intentions.ALL;

    private LegacyIntentions() {}

    /**
     * Returns the entries to store. An entry that already exists is newer, so its sources win, and a deny with a
     * wildcard in it is never overridden by an allow. Entries that would not change are omitted.
     *
     * @param stored returns a destination's current entry, given its name in any case
     */
    public static List<ConfigEntry> convert(List<Intention> legacy, Function<String, @Nullable ConfigEntry> stored) {
        Map<String, List<Intention>> byDestination = new TreeMap<>();
        Set<String> deniedEverywhere = deniedEverywhere(stored.apply(ALL), legacy);
        legacy.stream()
                .filter(LegacyIntentions::applies)
                .filter(intention -> !overrides(intention, deniedEverywhere))
                // Of two intentions with the same names, the one without a wildcard namespace wins.
                .sorted(Comparator.comparing((Intention each) -> ALL.equals(each.destinationNamespace()))
                        .thenComparing(each -> ALL.equals(each.sourceNamespace()))
                        .thenComparing(Intention::id))
                .forEach(intention -> byDestination
                        .computeIfAbsent(intention.destinationName().toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                        .add(intention));
        List<ConfigEntry> entries = new ArrayList<>();
        for (List<Intention> intentions : byDestination.values()) {
            ServiceIntentionsConfigEntry current =
                    stored.apply(intentions.getFirst().destinationName()) instanceof ServiceIntentionsConfigEntry entry
                            ? entry
                            : emptyEntry(intentions);
            List<SourceIntention> sources = merge(Lists.orEmpty(current.sources()), intentions);
            if (sources.size() > Lists.orEmpty(current.sources()).size()) {
                entries.add(EntryHash.withHash(ServiceIntentionsConfigEntryBuilder.from(current)
                        .sources(sources)
                        .hash(0)
                        .build()));
            }
        }
        return entries;
    }

    /** Returns the sources that the entry for all destinations denies, apart from those that were converted. */
    private static Set<String> deniedEverywhere(@Nullable ConfigEntry wildcard, List<Intention> legacy) {
        Set<String> converted = legacy.stream().map(Intention::id).collect(Collectors.toSet());
        return wildcard instanceof ServiceIntentionsConfigEntry entry
                ? Lists.orEmpty(entry.sources()).stream()
                        .filter(source ->
                                source.peer().isEmpty() && !source.action().equals(Intention.ALLOW))
                        .filter(source -> !converted.contains(source.legacyId()))
                        .map(SourceIntention::name)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private static boolean overrides(Intention intention, Set<String> deniedEverywhere) {
        if (!intention.action().equals(Intention.ALLOW)
                || intention.destinationName().equals(ALL)) {
            return false;
        }
        return intention.sourceName().equals(ALL)
                ? !deniedEverywhere.isEmpty()
                : deniedEverywhere.contains(ALL) || deniedEverywhere.contains(intention.sourceName());
    }

    /** Intentions of other namespaces never match a service outside Consul Enterprise. */
    private static boolean applies(Intention intention) {
        return !intention.sourceName().isEmpty()
                && !intention.destinationName().isEmpty()
                && coversDefault(intention.sourceNamespace())
                && coversDefault(intention.destinationNamespace());
    }

    private static boolean coversDefault(String namespace) {
        return namespace.isEmpty() || namespace.equals(ALL) || namespace.equalsIgnoreCase(Intention.DEFAULT_NAMESPACE);
    }

    private static ServiceIntentionsConfigEntry emptyEntry(List<Intention> intentions) {
        long index = 1;
        for (Intention intention : intentions) {
            index = Math.max(index, intention.raftIndex().modifyIndex());
        }
        return new ServiceIntentionsConfigEntryBuilder()
                .name(intentions.getFirst().destinationName())
                .raftIndex(new RaftIndex(index, index))
                .build();
    }

    private static List<SourceIntention> merge(List<SourceIntention> current, List<Intention> legacy) {
        Set<String> names = new HashSet<>();
        boolean closed = false;
        for (SourceIntention source : current) {
            if (source.peer().isEmpty()) {
                names.add(source.name());
                closed |= source.name().equals(ALL) && !source.action().equals(Intention.ALLOW);
            }
        }
        List<SourceIntention> sources = new ArrayList<>(current);
        for (Intention intention : legacy) {
            SourceIntention source = source(intention);
            if (names.add(source.name()) && !(closed && source.action().equals(Intention.ALLOW))) {
                sources.add(source);
            }
        }
        sources.sort(Comparator.comparingInt(SourceIntention::precedence).reversed());
        return List.copyOf(sources);
    }

    private static SourceIntention source(Intention intention) {
        return new SourceIntentionBuilder()
                .name(intention.sourceName())
                .action(intention.action().equals(Intention.ALLOW) ? Intention.ALLOW : Intention.DENY)
                .precedence(Intentions.precedence(intention.sourceName(), intention.destinationName()))
                .legacyId(intention.id())
                .type(Intention.CONSUL)
                .description(intention.description())
                .legacyMeta(Objects.requireNonNullElse(intention.meta(), Map.of()))
                .legacyCreateTime(intention.createdAt())
                .legacyUpdateTime(intention.updatedAt())
                .build();
    }
}
