package dev.praetor.state.config;

import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.intention.MatchLimits;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The intentions that match services: one list per service, in order of precedence.
 *
 * @param bySource whether the services are sources; otherwise they are destinations
 * @param wildcards shared by all queries of a server
 */
public record MatchIntentions(boolean bySource, List<String> services, WildcardIntentions wildcards)
        implements EntryQuery<MatchIntentions.Matches> {

    public MatchIntentions(boolean bySource, List<String> services) {
        this(bySource, services, new WildcardIntentions());
    }

    /**
     * The result.
     *
     * @param tooLarge whether it would exceed {@link MatchLimits#MAX_REPEATED_BYTES}; there are no lists then
     */
    public record Matches(List<List<Intention>> lists, boolean tooLarge) {}

    @Override
    public Indexed<Matches> run(StateSnapshot snapshot) {
        return snapshot.indexed(sharedIndex(snapshot), matches(snapshot));
    }

    private Matches matches(StateSnapshot snapshot) {
        Map<String, List<Intention>> groups =
                bySource ? FindIntentions.bySource(snapshot, groupNames()) : new HashMap<>();
        Set<String> listed = new HashSet<>();
        Map<String, Long> sizes = new HashMap<>();
        WildcardIntentions.Version wildcard =
                wildcards.of(bySource ? null : FindIntentions.entry(snapshot, Intentions.ALL));
        groups.putIfAbsent(Intentions.ALL, wildcard.sorted());
        long repeated = 0;
        List<List<Intention>> lists = new ArrayList<>();
        for (String service : services) {
            List<Intention> list = new ArrayList<>();
            for (String name : groupsOf(service)) {
                List<Intention> group = groups.computeIfAbsent(
                        name, _ -> bySource ? List.of() : FindIntentions.ofEntry(snapshot, name));
                if (!listed.add(name)) {
                    repeated += sizes.computeIfAbsent(name, _ -> encodedSize(group));
                }
                if (repeated > MatchLimits.MAX_REPEATED_BYTES) {
                    return new Matches(List.of(), true);
                }
                if (bySource || !name.equals(Intentions.ALL)) {
                    list.addAll(group);
                }
            }
            lists.add(wildcard.after(list.stream().sorted(Intentions.ORDER).toList()));
        }
        return new Matches(Collections.unmodifiableList(lists), false);
    }

    private Set<String> groupNames() {
        Set<String> names = new HashSet<>(services);
        names.add(Intentions.ALL);
        return names;
    }

    /** Sources are compared exactly, destinations in any letter case. */
    private List<String> groupsOf(String service) {
        return service.equals(Intentions.ALL)
                ? List.of(Intentions.ALL)
                : List.of(bySource ? service : Names.lower(service), Intentions.ALL);
    }

    private static long encodedSize(List<Intention> group) {
        return group.stream()
                .mapToLong(intention -> JsonWriter.encode(intention, IntentionCodec.INSTANCE).length)
                .sum();
    }

    @Override
    public Interest interest() {
        return bySource
                ? FindIntentions.ALL_ENTRIES
                : new Interest.AnyOf(
                        groupNames().stream().map(FindIntentions::interest).toList());
    }
}
