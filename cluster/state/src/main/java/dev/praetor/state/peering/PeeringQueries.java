package dev.praetor.state.peering;

import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.ResolvedConsumers;
import dev.praetor.model.peering.ResolvedExport;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The reads of peering data. */
public final class PeeringQueries {

    private static final Interest PEERINGS = PeeringTables.PEERINGS.interest(Scope.LOCAL);
    private static final Interest BUNDLES = PeeringTables.BUNDLES.interest(Scope.LOCAL);
    private static final Interest ENTRIES = ConfigTables.ENTRIES.interest(Scope.LOCAL);
    private static final Interest EXPORTS =
            new Interest.AnyOf(List.of(PEERINGS, ENTRIES, CatalogTables.SERVICES.interest(Scope.LOCAL)));

    private PeeringQueries() {}

    /** All peerings, by name. */
    public record ListPeerings() implements Query<List<Peering>> {

        @Override
        public Indexed<List<Peering>> run(StateSnapshot snapshot) {
            return snapshot.indexed(lastChange(snapshot, PeeringTables.PEERINGS), PeeringTables.all(snapshot));
        }

        @Override
        public Interest interest() {
            return PEERINGS;
        }
    }

    /** The peering with a name, or none. */
    public record GetPeering(String name) implements Query<List<Peering>> {

        @Override
        public Indexed<List<Peering>> run(StateSnapshot snapshot) {
            Peering peering = PeeringTables.byName(snapshot, name);
            return peering == null
                    ? snapshot.indexed(lastChange(snapshot, PeeringTables.PEERINGS), List.of())
                    : snapshot.indexed(peering.modifyIndex(), List.of(peering));
        }

        @Override
        public Interest interest() {
            return PEERINGS;
        }
    }

    /** The trust bundle of one peer, or those of all peers if the name is empty. */
    public record ListBundles(String peer) implements Query<List<TrustBundle>> {

        @Override
        public Indexed<List<TrustBundle>> run(StateSnapshot snapshot) {
            return snapshot.indexed(
                    lastChange(snapshot, PeeringTables.BUNDLES),
                    snapshot.table(PeeringTables.BUNDLES)
                            .rows()
                            .prefix(peer.isEmpty() ? new byte[0] : PeeringTables.key(peer))
                            .toList());
        }

        @Override
        public Interest interest() {
            return BUNDLES;
        }
    }

    /** The trust bundles of the peers that can reach a service. Config entries matter only once there is a bundle. */
    public record ListBundlesByService(String service, String datacenter) implements Query<List<TrustBundle>> {

        @Override
        public Indexed<List<TrustBundle>> run(StateSnapshot snapshot) {
            if (snapshot.table(PeeringTables.BUNDLES).rows().size() == 0) {
                return snapshot.indexed(lastChange(snapshot, PeeringTables.BUNDLES), List.of());
            }
            return snapshot.indexed(
                    lastChange(snapshot, PeeringTables.BUNDLES, ConfigTables.ENTRIES),
                    Exports.peersOf(snapshot, service, datacenter).stream()
                            .flatMap(peer -> Stream.ofNullable(PeeringTables.bundle(snapshot, peer)))
                            .toList());
        }

        @Override
        public Interest interest() {
            return new Interest.AnyOf(List.of(BUNDLES, ENTRIES));
        }
    }

    /** The exported services with their consumers. */
    public record ListExports() implements Query<List<ResolvedExport>> {

        @Override
        public Indexed<List<ResolvedExport>> run(StateSnapshot snapshot) {
            List<ResolvedExport> exports = new ArrayList<>();
            Exports.consumers(snapshot)
                    .forEach((name, peers) ->
                            exports.add(new ResolvedExport(name, new ResolvedConsumers(List.copyOf(peers)))));
            return snapshot.indexed(exportsIndex(snapshot), exports);
        }

        @Override
        public Interest interest() {
            return EXPORTS;
        }
    }

    /** The services exported to a peer; none unless its peering exists. */
    public record ListExportsToPeer(String peer) implements Query<List<ServiceName>> {

        @Override
        public Indexed<List<ServiceName>> run(StateSnapshot snapshot) {
            Peering peering = PeeringTables.byName(snapshot, peer);
            return peering == null
                    ? snapshot.indexed(lastChange(snapshot, PeeringTables.PEERINGS), List.of())
                    : snapshot.indexed(exportsIndex(snapshot), names(Exports.services(snapshot, peering.name())));
        }

        @Override
        public Interest interest() {
            return EXPORTS;
        }
    }

    /** The mesh services exported to each live peering that has any. */
    public record ListExportedChains(String datacenter) implements Query<Map<String, List<ServiceName>>> {

        @Override
        public Indexed<Map<String, List<ServiceName>>> run(StateSnapshot snapshot) {
            List<Peering> peerings = PeeringTables.all(snapshot);
            Map<String, List<ServiceName>> services = new TreeMap<>();
            for (Peering peering : peerings) {
                if (peering.isLive()) {
                    services.put(
                            peering.name(),
                            names(Exports.chains(snapshot, peering.name(), datacenter)
                                    .keySet()));
                }
            }
            services.values().removeIf(List::isEmpty);
            return snapshot.indexed(
                    peerings.isEmpty() ? lastChange(snapshot, PeeringTables.PEERINGS) : exportsIndex(snapshot),
                    services);
        }

        @Override
        public Interest interest() {
            return EXPORTS;
        }
    }

    /** The imported services, by name and peer. A service and its mesh endpoints count as one. */
    public record ListImports() implements Query<List<PeeredServiceName>> {

        @Override
        public Indexed<List<PeeredServiceName>> run(StateSnapshot snapshot) {
            return snapshot.indexed(
                    sharedIndex(snapshot),
                    ImportedCatalog.services(snapshot).stream()
                            .map(row -> PeeredServiceName.of(ImportedService.destination(row.name()), row.peer()))
                            .distinct()
                            .sorted(Comparator.comparing(
                                    service -> service.serviceName().name()))
                            .toList());
        }

        @Override
        public Interest interest() {
            return ImportedCatalog.NAMES;
        }

        @Override
        public @Unsigned long sharedIndex(StateSnapshot snapshot) {
            return lastChange(snapshot, ImportedCatalog.SERVICES);
        }
    }

    /** The imported services that have mesh endpoints, by peer and name. */
    public record ListPeeredUpstreams() implements Query<List<PeeredServiceName>> {

        @Override
        public Indexed<List<PeeredServiceName>> run(StateSnapshot snapshot) {
            return snapshot.indexed(
                    sharedIndex(snapshot),
                    ImportedCatalog.services(snapshot).stream()
                            .filter(row -> row.name().endsWith(ImportedService.PROXY_SUFFIX))
                            .map(row -> PeeredServiceName.of(ImportedService.destination(row.name()), row.peer()))
                            .toList());
        }

        @Override
        public Interest interest() {
            return ImportedCatalog.NAMES;
        }

        @Override
        public @Unsigned long sharedIndex(StateSnapshot snapshot) {
            return lastChange(snapshot, ImportedCatalog.SERVICES);
        }
    }

    private static List<ServiceName> names(Collection<String> names) {
        return names.stream().map(ServiceName::new).toList();
    }

    private static @Unsigned long exportsIndex(StateSnapshot snapshot) {
        return lastChange(snapshot, PeeringTables.PEERINGS, ConfigTables.ENTRIES, CatalogTables.SERVICES);
    }

    private static @Unsigned long lastChange(StateSnapshot snapshot, Table<?>... tables) {
        return Stream.of(tables)
                .mapToLong(table -> snapshot.table(table).lastChange())
                .max()
                .orElseThrow();
    }
}
