package dev.praetor.state.mesh;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists the services that intentions allow a service to call. The result depends on the catalog only if a wildcard or
 * the default policy allows the service to call any destination. It never depends on health checks.
 *
 * @param destinations whether to list service defaults with a {@code Destination} instead
 */
public record ListIntentionUpstreams(String service, boolean destinations, boolean defaultAllow)
        implements Query<ListIntentionUpstreams.Upstreams> {

    private static final String SERVERS = "consul";

    private static final Interest ENTRIES = new Interest.AnyOf(List.of(
            new Interest.EntryKind(Scope.LOCAL, ServiceIntentionsConfigEntry.KIND),
            new Interest.EntryKind(Scope.LOCAL, ServiceConfigEntry.KIND)));

    private static final Interest ENTRIES_AND_CATALOG = new Interest.AnyOf(List.of(
            new Interest.EntryKind(Scope.LOCAL, ServiceIntentionsConfigEntry.KIND),
            new Interest.EntryKind(Scope.LOCAL, ServiceConfigEntry.KIND),
            MarkKind.SERVICE_NAMES.interest(Scope.LOCAL, ""),
            VirtualIpTables.ASSIGNED.interest(Scope.LOCAL)));

    /**
     * The result.
     *
     * @param names sorted
     * @param fromCatalog whether the names depend on the catalog
     */
    public record Upstreams(List<String> names, boolean fromCatalog) {}

    @Override
    public Indexed<Upstreams> run(StateSnapshot snapshot) {
        return snapshot.indexed(sharedIndex(snapshot), upstreams(snapshot));
    }

    Upstreams upstreams(StateReader state) {
        IntentionDecisions decisions = new IntentionDecisions(state, defaultAllow);
        boolean allowsAny = decisions.fallback(service).mayConnect();
        SortedSet<String> names = new TreeSet<>();
        if (destinations) {
            FindEntries.ofKind(state, ServiceConfigEntry.KIND).stream()
                    .filter(ListIntentionUpstreams::isDestination)
                    .forEach(entry -> names.add(entry.name()));
        } else {
            addSpecific(state, decisions, names);
            if (allowsAny) {
                names.addAll(MeshInstances.typicalServices(state));
                names.addAll(VirtualIps.serviceNames(state));
            }
        }
        names.removeIf(name -> name.equals(SERVERS)
                || Names.same(name, service)
                || !decisions.between(service, name).mayConnect());
        return new Upstreams(List.copyOf(names), allowsAny && !destinations);
    }

    /** Adds the services whose own intentions match. They need not have instances. */
    private void addSpecific(StateReader state, IntentionDecisions decisions, SortedSet<String> names) {
        for (ConfigEntry entry : FindEntries.ofKind(state, ServiceIntentionsConfigEntry.KIND)) {
            if (entry instanceof ServiceIntentionsConfigEntry intentions
                    && !entry.name().equals(Intentions.ALL)
                    && decisions.decide(intentions, service) != null
                    && !isDestination(FindEntries.get(state, ServiceConfigEntry.KIND, entry.name()))) {
                names.add(entry.name());
            }
        }
    }

    private static boolean isDestination(@Nullable ConfigEntry entry) {
        return entry instanceof ServiceConfigEntry defaults && defaults.destination() != null;
    }

    @Override
    public Interest interest() {
        return ENTRIES_AND_CATALOG;
    }

    @Override
    public Interest interestOf(Upstreams result) {
        return result.fromCatalog() ? ENTRIES_AND_CATALOG : ENTRIES;
    }

    @Override
    public @Unsigned long sharedIndex(StateSnapshot snapshot) {
        return Math.max(
                snapshot.table(ConfigTables.ENTRIES).lastChange(),
                Math.max(
                        snapshot.table(CatalogTables.SERVICES).lastChange(),
                        snapshot.table(VirtualIpTables.ASSIGNED).lastChange()));
    }
}
