package dev.praetor.grpc.peering;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.model.peering.ImportedChanges;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.peering.TrustBundleWrite;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.command.Command;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.peering.ImportStore;
import dev.praetor.state.peering.ImportedHealth;
import dev.praetor.state.peering.PeeringQueries;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.peering.PeeringTables;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns one stream's resources into log commands, and enforces the peer's memory limit. It skips a resource that
 * changes nothing, so a reconnection writes only the differences. Confined to the leader's executor.
 *
 * <p>A peer sends all instances of a service whenever one changes. The importer remembers the services that change, and
 * decodes and writes only their changed instances. The caller must therefore propose every command, in order, and
 * report each one that {@linkplain #failed fails}.
 */
final class Importer {

    /** The estimated heap that the services of one peer may take. */
    static final long MAX_PEER_BYTES = HeapShare.IMPORTED_PEER.bytes();

    private final Peering peering;
    private final Map<String, Long> sizes = new HashMap<>();
    private final RecentServices recent = new RecentServices(MAX_PEER_BYTES / 8);
    private long totalBytes;

    /** The lowercase names of the latest list; null before the first. */
    private @Nullable Set<String> listed;

    private List<String> names = List.of();
    private String omitted = "";

    Importer(Peering peering, StateReader state) {
        this.peering = peering;
        ImportedCatalog.services(state, Scope.ofPeer(peering.name()))
                .forEach(row -> resize(Names.lower(row.name()), ImportRules.size(row)));
    }

    /** Returns the names on the latest list. */
    List<String> names() {
        return names;
    }

    /**
     * Returns the command that stores a resource, or null if there is nothing to store.
     *
     * @param settled whether the state includes all earlier commands of this stream
     * @throws BadMessageException if the resource is invalid or exceeds a limit
     */
    @Nullable
    Command command(StreamProto.Update update, StateSnapshot state, boolean settled) {
        byte[] resource = update.resource().value();
        omitted = "";
        return switch (update.resourceUrl()) {
            case StreamProto.SERVICE_URL -> service(update.resourceId(), resource, state, settled);
            case StreamProto.LIST_URL -> list(ImportRules.names(resource), state, settled);
            case StreamProto.BUNDLE_URL ->
                bundle(
                        ImportRules.bundle(resource, Objects.requireNonNullElse(CaTables.trustDomain(state), "")),
                        state,
                        settled);
            default -> addresses(ImportRules.addresses(resource), state, settled);
        };
    }

    /** Returns why the last {@link #command} left out some instances of its service, or an empty string. */
    String omitted() {
        return omitted;
    }

    /** Makes the next version of a resource a complete write, because this one was not stored. */
    void failed(StreamProto.Update update, StateSnapshot state) {
        if (update.resourceUrl().equals(StreamProto.SERVICE_URL)) {
            String key = Names.lower(update.resourceId());
            recent.remove(key);
            ImportedService stored = ImportedCatalog.get(state, peering.name(), key);
            if (stored != null && !sizes.containsKey(key)) {
                resize(key, ImportRules.size(stored));
            }
        }
    }

    /**
     * Returns the command that stores only the health and removals of a resource that {@linkplain #failed failed}, or
     * null if there are none. The state must include all earlier commands for that resource.
     */
    @Nullable
    Command health(StreamProto.Update update, StateSnapshot state) {
        String key = Names.lower(update.resourceId());
        ImportedService stored = ImportedCatalog.get(state, peering.name(), key);
        // A list that withdraws the service may still be in flight.
        if (!update.resourceUrl().equals(StreamProto.SERVICE_URL) || stored == null || !isListed(key)) {
            return null;
        }
        ReceivedService received =
                ImportRules.service(update.resourceId(), update.resource().value(), null, room(key));
        ImportedService service = ImportedHealth.apply(received.toImported(), stored);
        if (service.all().equals(stored.all())) {
            return null;
        }
        recent.remove(key);
        return sync(PeeringSync.ofService(peering.id(), service));
    }

    private long room(String key) {
        return sizes.getOrDefault(key, 0L) + Math.max(0, MAX_PEER_BYTES - totalBytes);
    }

    /** Returns false for a service that is not on the latest list, and so is not missed. */
    boolean expects(StreamProto.Update update) {
        return !update.resourceUrl().equals(StreamProto.SERVICE_URL) || isListed(Names.lower(update.resourceId()));
    }

    /** With a wildcard, Consul sends the mesh endpoints of discovery chains that it does not list. */
    private boolean isListed(String key) {
        return listed == null || listed.contains(key) || key.endsWith(ImportedService.PROXY_SUFFIX);
    }

    private @Nullable Command service(String name, byte[] resource, StateSnapshot state, boolean settled) {
        String key = Names.lower(name);
        ReceivedService earlier = recent.get(key);
        ReceivedService received = ImportRules.service(name, resource, earlier, room(key));
        omitted = received.omitted();
        boolean exists = sizes.containsKey(key);
        if (received.instances().isEmpty() && !exists) {
            return null;
        }
        admit(key, received.bytes());
        // Mesh endpoints are few, and need a virtual IP when they are written.
        if (exists && !received.instances().isEmpty() && !key.endsWith(ImportedService.PROXY_SUFFIX)) {
            recent.put(key, received);
        }
        if (earlier != null) {
            ImportedChanges changes = received.since(earlier);
            if (changes.count() == 0) {
                return null;
            }
            if (changes.count() < received.instances().size()) {
                return sync(PeeringSync.ofChanges(peering.id(), changes));
            }
        }
        ImportedService service = received.toImported();
        return settled && ImportStore.isCurrent(state, peering.name(), service)
                ? null
                : sync(PeeringSync.ofService(peering.id(), service));
    }

    private static Command sync(PeeringSync command) {
        return new Command(PeeringStateModule.SYNC, command);
    }

    /** Checks the export list and the number of services, and records the service's new size. */
    private void admit(String key, long size) {
        ImportRules.require(isListed(key), "the service is not on the list of exported services");
        // Each service has up to two rows: its instances and its mesh endpoints.
        ImportRules.require(
                sizes.size() < 2 * ImportRules.MAX_SERVICES || sizes.containsKey(key),
                "a peer may export at most " + ImportRules.MAX_SERVICES + " services");
        resize(key, size);
    }

    private @Nullable Command list(List<String> received, StateSnapshot state, boolean settled) {
        Set<String> lowercase = received.stream().map(Names::lower).collect(Collectors.toSet());
        listed = lowercase;
        names = received;
        List<String> withdrawn = sizes.keySet().stream()
                .filter(key -> !lowercase.contains(ImportedService.destination(key)))
                .toList();
        withdrawn.forEach(key -> resize(key, 0));
        return withdrawn.isEmpty()
                        && (!settled
                                || ImportStore.unlisted(state, peering.name(), received)
                                        .isEmpty())
                ? null
                : sync(PeeringSync.ofList(peering.id(), received));
    }

    private @Nullable Command bundle(TrustBundle bundle, StateSnapshot state, boolean settled) {
        TrustBundle stored = PeeringTables.bundle(state, peering.name());
        if (stored == null || !stored.trustDomain().equals(bundle.trustDomain())) {
            requireAvailable(bundle.trustDomain(), stored == null, state);
        }
        boolean current = stored != null
                && stored.trustDomain().equals(bundle.trustDomain())
                && stored.roots().equals(bundle.roots())
                && stored.exportedPartition().equals(bundle.exportedPartition());
        return settled && current
                ? null
                : new Command(PeeringStateModule.TRUST_BUNDLE, new TrustBundleWrite(peering.id(), bundle));
    }

    /**
     * Rejects a trust domain that overlaps another peer's. A peering's first bundle may have the same domain as
     * another, because federated datacenters share one. A later bundle may not switch to it: proxies use the roots of a
     * domain's oldest bundle, so an older peer could take the domain over.
     */
    private void requireAvailable(String trustDomain, boolean first, StateSnapshot state) {
        for (TrustBundle other : new PeeringQueries.ListBundles("").run(state).value()) {
            ImportRules.require(
                    other.peerName().equals(peering.name())
                            || (first && other.trustDomain().equals(trustDomain))
                            || !TrustBundle.overlap(other.trustDomain(), trustDomain),
                    "the trust domain " + GoQuote.quote(trustDomain) + " matches that of another peer");
        }
    }

    private @Nullable Command addresses(List<String> addresses, StateSnapshot state, boolean settled) {
        ImportRules.require(peering.dials(), "only the dialing side takes server addresses");
        Peering stored = PeeringTables.byId(state, peering.id());
        Peering updated = new PeeringBuilder()
                .id(peering.id())
                .peerServerAddresses(addresses)
                .build();
        return settled && stored != null && addresses.equals(stored.peerServerAddresses())
                ? null
                : new Command(PeeringStateModule.WRITE, new PeeringWrite(PeeringWrite.ADDRESSES, updated, ""));
    }

    private void resize(String key, long size) {
        Long before = size == 0 ? sizes.remove(key) : sizes.put(key, size);
        totalBytes += size - (before == null ? 0 : before);
        if (size == 0) {
            recent.remove(key);
        }
    }
}
