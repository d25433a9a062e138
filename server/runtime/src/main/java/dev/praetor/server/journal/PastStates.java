package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ListHealthByService;
import dev.praetor.state.catalog.ListServiceChecks;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.catalog.ListServices;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.HealthWithThresholds;
import dev.praetor.state.config.PageHealth;
import dev.praetor.state.config.WithCentralConfig;
import dev.praetor.state.config.WithThreshold;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.history.Rewind;
import dev.praetor.state.history.Subjects;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.EntriesForNames;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import dev.praetor.state.kv.PageKeys;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Rebuilds the rows that a query reads as they were at a past point. The cost depends on the later changes to them. */
public final class PastStates {

    private static final Selection CATALOG =
            Selection.of(NameFilter.ALL, HistoryKind.NODE, HistoryKind.SERVICE, HistoryKind.CHECK);
    private static final Selection INSTANCES = Selection.of(NameFilter.ALL, HistoryKind.NODE, HistoryKind.SERVICE);
    private static final Selection ENTRIES = Selection.of(NameFilter.ALL, HistoryKind.CONFIG);

    /**
     * Limits the work for keys that the caller may not read. They are filtered out of the response and only set its
     * "filtered by ACLs" flag, so a sample of their names is enough.
     */
    private static final int MAX_UNREADABLE_BYTES = 128 << 10;

    private PastStates() {}

    /**
     * Returns a state on which the query has the result that it had at a point. The state's index is that of the point.
     * Rows that the query does not read may be current, and a check may have a later output of the same status.
     *
     * @param authorizer keys that it cannot read may be current or lack their value, so the caller must filter them
     * @param guard receives the first change of each object whose earlier version is used, and throws to prevent that
     * @throws HistoryException 400 for an invalid point or a query without history, 410 if records are missing,
     *     503 if the read needs too much memory
     */
    public static StateSnapshot at(
            JournalView view, String point, Query<?> query, Authorizer authorizer, Consumer<HistoryRecord> guard) {
        return at(view, point, query, authorizer, guard, new ReadBudget());
    }

    static StateSnapshot at(
            JournalView view,
            String point,
            Query<?> query,
            Authorizer authorizer,
            Consumer<HistoryRecord> guard,
            ReadBudget budget) {
        List<Selection> selections = new ArrayList<>();
        select(query, selections);
        List<Section> sections = selections.stream()
                .flatMap(each -> each.sections().stream())
                .distinct()
                .toList();
        @Unsigned long index = view.resolve("at", point, sections);
        view.requireNoRestore(index);
        Map<Bytes, HistoryRecord> changes = new HashMap<>();
        List<Bytes> hiddenKeys = new ArrayList<>();
        for (Selection selection : selections) {
            if (selection.kinds().contains(HistoryKind.KEY)) {
                changes.putAll(keyChanges(view, selection, index, needsValues(query), authorizer, budget));
                hiddenKeys.addAll(excludedKeys(view, selection.names(), index));
                continue;
            }
            Map<Bytes, HistoryRecord> found = view.firstChanges(selection, index, _ -> true, record -> record, budget);
            requireValues(view, selection, found.values(), authorizer);
            changes.putAll(found);
            if (selection.kinds().contains(HistoryKind.SERVICE)
                    && !selection.names().prefix()) {
                changes.putAll(nodeChanges(view, selection.names().name().utf8(), found.values(), index, budget));
            }
        }
        Selection defaults = destinationDefaults(view, query, changes.values());
        if (defaults != null) {
            Map<Bytes, HistoryRecord> found = view.firstChanges(defaults, index, _ -> true, record -> record, budget);
            requireValues(view, defaults, found.values(), authorizer);
            changes.putAll(found);
        }
        if (needsValues(query)) {
            changes.values().forEach(guard);
        }
        return Rewind.to(index, view.state(), changes.values(), hiddenKeys, budget::charge);
    }

    /** Selects the defaults of a service if a gateway's wildcard may have linked it as a destination. */
    private static @Nullable Selection destinationDefaults(
            JournalView view, Query<?> query, Collection<HistoryRecord> changes) {
        return switch (query) {
            case WithThreshold health -> destinationDefaults(view, health.instances(), changes);
            case TerminatingGateways.Endpoints endpoints
            when GatewayLinks.hasTerminatingWildcard(view.state())
                    || changes.stream().anyMatch(change -> change.kind() == HistoryKind.CONFIG) ->
                entry(ServiceConfigEntry.KIND, endpoints.service());
            default -> null;
        };
    }

    private static Selection entry(String kind, String name) {
        return Selection.of(new NameFilter(Subjects.configName(kind, name), false), HistoryKind.CONFIG);
    }

    private static Selection entries(String kind) {
        return Selection.of(new NameFilter(Subjects.configName(kind, ""), true), HistoryKind.CONFIG);
    }

    private static boolean needsValues(Query<?> query) {
        return query instanceof PageKeys page
                ? page.needsValues()
                : !(query instanceof ListKeyNames || query instanceof EntriesForNames);
    }

    private static Map<Bytes, HistoryRecord> keyChanges(
            JournalView view,
            Selection keys,
            @Unsigned long index,
            boolean needsValues,
            Authorizer authorizer,
            ReadBudget budget) {
        Predicate<Bytes> readable = key -> authorizer.allows(Resource.KEY, Access.READ, key.array());
        PageBuilder unreadable = new PageBuilder(Integer.MAX_VALUE, MAX_UNREADABLE_BYTES);
        Map<Bytes, HistoryRecord> changes = view.firstChanges(
                keys,
                index,
                record -> readable.test(record.name()) || unreadable.offer(record.erased()),
                record -> needsValues && readable.test(record.name()) ? record : record.erased(),
                budget);
        view.requireNotEvicted(keys, index, readable);
        if (needsValues) {
            requireValues(view, keys, changes.values(), authorizer);
        }
        return changes;
    }

    /**
     * Checks that no earlier version of a config entry or a readable key was erased.
     *
     * @param firstChanges records of the selected objects
     * @throws HistoryException 410 otherwise, with the first index at which all their values are known
     */
    public static void requireValues(
            JournalView view, Selection selection, Collection<HistoryRecord> firstChanges, Authorizer authorizer) {
        Predicate<HistoryRecord> erased = record -> record.isBeforeErased()
                && (record.kind() != HistoryKind.KEY
                        || authorizer.allows(
                                Resource.KEY, Access.READ, record.name().array()));
        if (firstChanges.stream().anyMatch(erased)) {
            List<HistoryRecord> newest = view.page(selection, Range.of(0, view.index(), true), erased, 1)
                    .records();
            throw HistoryException.gone(
                    newest.isEmpty() ? view.index() : newest.getFirst().index(), "the value was erased");
        }
    }

    /** Returns the excluded prefixes that a listing must omit. Throws for a read of a single excluded key. */
    private static List<Bytes> excludedKeys(JournalView view, NameFilter keys, @Unsigned long index) {
        if (!keys.prefix()) {
            view.requireIncluded(keys.name(), index);
            return List.of();
        }
        return view.excludedAfter(index).stream()
                .filter(prefix -> keys.matches(prefix) || keys.name().startsWith(prefix))
                .map(prefix -> keys.matches(prefix) ? prefix : keys.name())
                .toList();
    }

    /** Returns the changes to the nodes that have or had an instance of a service, and to their checks. */
    private static Map<Bytes, HistoryRecord> nodeChanges(
            JournalView view,
            String service,
            Collection<HistoryRecord> serviceChanges,
            @Unsigned long index,
            ReadBudget budget) {
        Set<String> nodes = new HashSet<>();
        serviceChanges.forEach(record -> nodes.add(Names.lower(record.node())));
        view.state()
                .table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(service).build())
                .toList()
                .forEach(instance -> nodes.add(Names.lower(instance.node())));
        List<Selection> selections = new ArrayList<>();
        if (nodes.remove(Agentless.NODE)) {
            // Selecting by node would also read the checks of every other service. Node checks have no name.
            selections.add(Selection.of(new NameFilter(Bytes.of(Agentless.NODE), false), HistoryKind.NODE));
            selections.add(Selection.of(new NameFilter(Bytes.EMPTY, false), HistoryKind.CHECK));
        }
        if (!nodes.isEmpty()) {
            selections.add(new Selection(Set.of(HistoryKind.NODE, HistoryKind.CHECK), NameFilter.ALL, nodes));
        }
        Map<Bytes, HistoryRecord> changes = new HashMap<>();
        selections.forEach(each -> changes.putAll(view.firstChanges(each, index, _ -> true, record -> record, budget)));
        return changes;
    }

    /**
     * A query's interest says when it changes, which is not always what it reads: the mesh endpoints of a service are
     * instances of other services. Only the queries named here are known to read a single service.
     */
    private static void select(Query<?> query, List<Selection> selections) {
        requireLocal(query.interest());
        switch (query) {
            case ListEntries list -> selections.add(Selection.of(new NameFilter(list.prefix(), true), HistoryKind.KEY));
            case EntriesForNames names -> select(names.entries(), selections);
            case ListKeyNames list ->
                selections.add(Selection.of(new NameFilter(list.prefix(), true), HistoryKind.KEY));
            case PageKeys page -> selections.add(Selection.of(new NameFilter(page.prefix(), true), HistoryKind.KEY));
            case ListServices _ -> selections.add(INSTANCES);
            case ListCheckServiceNodes list when !list.connect() -> select(list.interest(), true, selections);
            case ListServiceInstances list when !list.connect() -> select(list.interest(), true, selections);
            case ListServiceChecks _, ListHealthByService _ -> select(query.interest(), true, selections);
            case WithThreshold health -> select(health.instances(), selections);
            case HealthWithThresholds health -> select(health.instances(), selections);
            case PageHealth page -> select(page.source(), selections);
            case TerminatingGateways.Endpoints _ ->
                selections.addAll(List.of(CATALOG, entries(GatewayLinks.TERMINATING)));
            case WithCentralConfig<?> merged -> {
                selections.addAll(List.of(entries(ProxyConfigEntry.KIND), entries(ServiceConfigEntry.KIND)));
                select(merged.catalog(), selections);
            }
            default -> select(query.interest(), false, selections);
        }
    }

    private static void requireLocal(Interest interest) {
        if (interest instanceof Interest.AnyOf any) {
            any.parts().forEach(PastStates::requireLocal);
            return;
        }
        Scope scope = switch (interest) {
            case Interest.Service service -> service.scope();
            case Interest.Node node -> node.scope();
            case Interest.Subject subject -> subject.scope();
            case Interest.Table table -> table.scope();
            default -> Scope.LOCAL;
        };
        if (!scope.isLocal()) {
            throw HistoryException.invalid("Cannot specify ?at with ?peer: imported services have no history");
        }
    }

    /** @param byName whether an interest in a service covers only the instances with that name */
    private static void select(Interest interest, boolean byName, List<Selection> selections) {
        switch (interest) {
            case Interest.Key key -> selections.add(Selection.of(new NameFilter(key.key(), false), HistoryKind.KEY));
            case Interest.Prefix keys ->
                selections.add(Selection.of(new NameFilter(keys.prefix(), true), HistoryKind.KEY));
            case Interest.Service service
            when byName ->
                selections.add(Selection.of(
                        new NameFilter(Bytes.of(service.name()), false), HistoryKind.SERVICE, HistoryKind.CHECK));
            case Interest.Service _ -> selections.addAll(List.of(CATALOG, ENTRIES));
            case Interest.Node node ->
                selections.add(new Selection(CATALOG.kinds(), NameFilter.ALL, Set.of(node.name())));
            case Interest.Entry entry -> selections.add(entry(entry.kind(), entry.name()));
            case Interest.EntryKind kind -> selections.add(entries(kind.kind()));
            case Interest.Subject _ -> selections.add(CATALOG);
            case Interest.Table table -> selections.add(selectTable(table.name()));
            case Interest.AnyOf any -> any.parts().forEach(part -> select(part, byName, selections));
            default -> throw noHistory();
        }
    }

    private static Selection selectTable(String name) {
        if (name.equals(CatalogTables.NODES.name())) {
            return Selection.of(NameFilter.ALL, HistoryKind.NODE);
        }
        if (name.equals(CatalogTables.SERVICES.name())) {
            return INSTANCES;
        }
        if (name.equals(CatalogTables.CHECKS.name())) {
            return Selection.of(NameFilter.ALL, HistoryKind.CHECK);
        }
        if (name.equals(ConfigTables.ENTRIES.name())) {
            return ENTRIES;
        }
        throw noHistory();
    }

    private static HistoryException noHistory() {
        return HistoryException.invalid(
                "Only keys, the catalog, health and config entries can be read at a past point");
    }
}
