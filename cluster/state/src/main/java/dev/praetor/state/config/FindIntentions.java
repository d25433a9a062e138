package dev.praetor.state.config;

import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.model.intention.Intentions;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks up intentions in their config entries, of which there is one per destination (semantics.md row 12.6). */
public final class FindIntentions {

    static final Interest ALL_ENTRIES = new Interest.EntryKind(Scope.LOCAL, ServiceIntentionsConfigEntry.KIND);

    private FindIntentions() {}

    /** Returns the interest in the entry of one destination. */
    static Interest interest(String destination) {
        return new Interest.Entry(Scope.LOCAL, ServiceIntentionsConfigEntry.KIND, destination);
    }

    /** The entry of a service, whose name is compared without regard to case. */
    public static @Nullable ServiceIntentionsConfigEntry entry(StateReader state, String destination) {
        return state.table(ConfigTables.ENTRIES)
                                .rows()
                                .get(ConfigTables.key(Scope.LOCAL, ServiceIntentionsConfigEntry.KIND, destination))
                        instanceof ServiceIntentionsConfigEntry entry
                ? entry
                : null;
    }

    /** Returns all intentions in precedence order. */
    static List<Intention> all(StateReader state) {
        return entries(state)
                .flatMap(entry -> Intentions.of(entry).stream())
                .sorted(Intentions.ORDER)
                .toList();
    }

    /** Returns the intention with a legacy ID. An empty ID matches nothing. */
    public static @Nullable Intention byId(StateReader state, String id) {
        if (id.isEmpty()) {
            return null;
        }
        return entries(state)
                .filter(entry -> entry.sources() != null
                        && entry.sources().stream()
                                .anyMatch(source -> source.legacyId().equals(id)))
                .flatMap(entry -> Intentions.of(entry).stream())
                .filter(intention -> intention.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    /** Returns the intention for a source and destination. */
    public static @Nullable Intention between(StateReader state, IntentionQueryExact names) {
        ServiceIntentionsConfigEntry entry = entry(state, names.destinationName());
        return entry == null
                ? null
                : Intentions.of(entry).stream()
                        .filter(intention -> intention.sourcePeer().equals(names.sourcePeer())
                                && intention.sourceName().equals(names.sourceName()))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the intentions that match a destination, in precedence order. */
    public static List<Intention> toDestination(StateReader state, String destination) {
        return Stream.of(destination, Intentions.ALL)
                .distinct()
                .flatMap(name -> ofEntry(state, name).stream())
                .sorted(Intentions.ORDER)
                .toList();
    }

    /** The intentions in the entry of one destination, in stored order. */
    static List<Intention> ofEntry(StateReader state, String destination) {
        ServiceIntentionsConfigEntry entry = entry(state, destination);
        return entry == null ? List.of() : Intentions.of(entry);
    }

    /**
     * The intentions of the given sources, by source name, in a new mutable map. As in Consul, a peer's source is
     * included only if its destination also has a local source of that name.
     */
    static Map<String, List<Intention>> bySource(StateReader state, Set<String> sources) {
        Map<String, List<Intention>> groups = new HashMap<>();
        entries(state).forEach(entry -> {
            Set<String> local = Objects.requireNonNullElse(entry.sources(), List.<SourceIntention>of()).stream()
                    .filter(source -> source.peer().isEmpty() && sources.contains(source.name()))
                    .map(SourceIntention::name)
                    .collect(Collectors.toSet());
            if (!local.isEmpty()) {
                Intentions.of(entry).stream()
                        .filter(intention -> local.contains(intention.sourceName()))
                        .forEach(intention -> groups.computeIfAbsent(intention.sourceName(), _ -> new ArrayList<>())
                                .add(intention));
            }
        });
        return groups;
    }

    private static Stream<ServiceIntentionsConfigEntry> entries(StateReader state) {
        return state
                .table(ConfigTables.ENTRIES)
                .rows()
                .prefix(ConfigTables.kind(Scope.LOCAL, ServiceIntentionsConfigEntry.KIND))
                .toList()
                .stream()
                .map(ServiceIntentionsConfigEntry.class::cast);
    }
}
