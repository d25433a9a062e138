package dev.praetor.state.gateway;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.catalog.ListAllCheckServiceNodes;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists all service instances, and optionally the services of all gateways and the instances imported from all peers.
 *
 * @param kind the only kind of instance to list, or null for all
 */
public record DumpServices(Scope scope, @Nullable String kind, boolean withGateways)
        implements Query<DumpServices.Dump> {

    /** The result. */
    public record Dump(List<CheckServiceNode> instances, List<GatewayService> gateways) {}

    @Override
    public Indexed<Dump> run(StateSnapshot snapshot) {
        ListAllCheckServiceNodes listing = new ListAllCheckServiceNodes(scope, kind);
        Indexed<List<CheckServiceNode>> instances = listing.run(snapshot);
        if (!withGateways) {
            return new Indexed<>(instances.index(), new Dump(instances.value(), List.of()));
        }
        List<CheckServiceNode> all = new ArrayList<>(instances.value());
        ImportedCatalog.services(snapshot)
                .forEach(imported ->
                        imported.all().stream().filter(listing::matches).forEach(all::add));
        Indexed<Dump> dump = snapshot.indexed(
                Math.max(
                        snapshot.table(ConfigTables.ENTRIES).lastChange(),
                        snapshot.table(ImportedCatalog.SERVICES).lastChange()),
                new Dump(all, GatewayLinks.all(snapshot)));
        return new Indexed<>(Math.max(instances.index(), dump.index()), dump.value());
    }

    @Override
    public Interest interest() {
        Interest catalog = new ListAllCheckServiceNodes(scope).interest();
        return withGateways
                ? new Interest.AnyOf(List.of(
                        catalog,
                        ConfigTables.ENTRIES.interest(Scope.LOCAL),
                        ImportedCatalog.SERVICES.interest(Scope.LOCAL)))
                : catalog;
    }
}
