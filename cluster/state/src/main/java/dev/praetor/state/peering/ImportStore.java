package dev.praetor.state.peering;

import static dev.praetor.state.catalog.ImportedCatalog.checks;
import static dev.praetor.state.catalog.ImportedCatalog.node;
import static dev.praetor.state.catalog.ImportedCatalog.service;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.peering.ImportedChanges;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.mesh.VirtualIpStore;
import dev.praetor.state.mesh.VirtualIps;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes imported services. Nodes, instances and checks that did not change keep their indexes. */
public final class ImportStore {

    private ImportStore() {}

    /** Returns whether importing a service would change nothing. */
    public static boolean isCurrent(StateReader state, String peer, ImportedService received) {
        ImportedService stored = ImportedCatalog.get(state, peer, received.name());
        if (stored == null) {
            return received.all().isEmpty();
        }
        return hasSameHealth(stored.all(), received.all())
                && merge(
                                peer,
                                stored,
                                received,
                                VirtualIps.get(state, peer, ImportedService.destination(received.name())),
                                0)
                        .equals(stored.all())
                && !lacksVirtualIp(state, peer, received);
    }

    /** Detects the most common changes without a merge. */
    private static boolean hasSameHealth(List<CheckServiceNode> stored, List<CheckServiceNode> received) {
        if (stored.size() != received.size()) {
            return false;
        }
        for (int position = 0; position < stored.size(); position++) {
            if (!firstStatus(stored.get(position)).equals(firstStatus(received.get(position)))) {
                return false;
            }
        }
        return true;
    }

    private static String firstStatus(CheckServiceNode instance) {
        return checks(instance).isEmpty() ? "" : checks(instance).getFirst().status();
    }

    /** Returns the imported services that a peer's list of exports does not cover. */
    public static List<ImportedService> unlisted(StateReader state, String peer, List<String> names) {
        Set<String> listed = names.stream().map(Names::lower).collect(Collectors.toSet());
        return ImportedCatalog.services(state, Scope.ofPeer(peer)).stream()
                .filter(row -> !listed.contains(ImportedService.destination(Names.lower(row.name()))))
                .toList();
    }

    static void retain(Transaction transaction, String peer, List<String> names) {
        unlisted(transaction, peer, names).forEach(row -> remove(transaction, peer, row.name()));
    }

    static void put(Transaction transaction, String peer, ImportedService received) {
        requireComplete(received.all());
        if (received.all().isEmpty()) {
            remove(transaction, peer, received.name());
            return;
        }
        String destination = ImportedService.destination(received.name());
        ServiceVirtualIp address = lacksVirtualIp(transaction, peer, received)
                ? VirtualIpStore.assign(transaction, peer, destination)
                : VirtualIps.get(transaction, peer, destination);
        ImportedService stored = ImportedCatalog.get(transaction, peer, received.name());
        List<CheckServiceNode> instances = merge(peer, stored, received, address, transaction.index());
        if (stored == null || !instances.equals(stored.all())) {
            write(transaction, peer, received.name(), instances);
        }
    }

    /** Applies changes to a stored service. The other instances stay the same objects. */
    static void update(Transaction transaction, String peer, ImportedChanges changes) {
        List<CheckServiceNode> updated = requireComplete(changes.updated());
        List<CheckServiceNode> removed = requireComplete(changes.removed());
        ImportedService stored = ImportedCatalog.get(transaction, peer, changes.name());
        if (stored == null || stored.name().endsWith(ImportedService.PROXY_SUFFIX)) {
            throw new CommandRejectedException("the changes do not apply to an imported service");
        }
        List<CheckServiceNode> before = stored.all();
        List<@Nullable CheckServiceNode> after = new ArrayList<>(before);
        for (CheckServiceNode instance : removed) {
            int position = Collections.binarySearch(before, instance, ImportedCatalog.BY_NODE_AND_ID);
            if (position >= 0) {
                after.set(position, null);
            }
        }
        boolean added = false;
        for (CheckServiceNode instance : updated) {
            int position = Collections.binarySearch(before, instance, ImportedCatalog.BY_NODE_AND_ID);
            if (position >= 0) {
                after.set(position, merge(peer, before.get(position), instance, null, transaction.index()));
            } else {
                after.add(merge(peer, null, instance, null, transaction.index()));
                added = true;
            }
        }
        List<CheckServiceNode> instances = new ArrayList<>(after.size());
        for (CheckServiceNode instance : after) {
            if (instance != null) {
                instances.add(instance);
            }
        }
        if (instances.isEmpty()) {
            throw new CommandRejectedException("the changes leave the imported service without instances");
        }
        if (added) {
            instances.sort(ImportedCatalog.BY_NODE_AND_ID);
        }
        write(transaction, peer, changes.name(), List.copyOf(instances));
    }

    private static void write(Transaction transaction, String peer, String name, List<CheckServiceNode> instances) {
        transaction.put(ImportedCatalog.SERVICES, new ImportedService(peer, name, instances, transaction.index()));
    }

    private static List<CheckServiceNode> requireComplete(@Nullable List<CheckServiceNode> instances) {
        if (instances == null) {
            return List.of();
        }
        for (CheckServiceNode instance : instances) {
            if (instance.node() == null || instance.service() == null) {
                throw new CommandRejectedException("an imported instance needs a node and a service");
            }
        }
        return instances;
    }

    private static boolean lacksVirtualIp(StateReader state, String peer, ImportedService service) {
        return service.name().endsWith(ImportedService.PROXY_SUFFIX)
                && VirtualIps.isEnabled(state)
                && VirtualIps.get(state, peer, ImportedService.destination(service.name())) == null;
    }

    private static void remove(Transaction transaction, String peer, String name) {
        if (transaction.remove(ImportedCatalog.SERVICES, ImportedCatalog.key(peer, name)) != null
                && name.endsWith(ImportedService.PROXY_SUFFIX)) {
            VirtualIpStore.release(transaction, peer, ImportedService.destination(name));
        }
    }

    private static List<CheckServiceNode> merge(
            String peer,
            @Nullable ImportedService stored,
            ImportedService received,
            @Nullable ServiceVirtualIp address,
            @Unsigned long index) {
        SortedMap<CheckServiceNode, CheckServiceNode> previous = new TreeMap<>(ImportedCatalog.BY_NODE_AND_ID);
        if (stored != null) {
            stored.all().forEach(instance -> previous.put(instance, instance));
        }
        List<CheckServiceNode> merged = new ArrayList<>(received.all().size());
        for (CheckServiceNode instance : received.all()) {
            merged.add(merge(peer, previous.get(instance), instance, address, index));
        }
        return List.copyOf(merged);
    }

    private static CheckServiceNode merge(
            String peer,
            @Nullable CheckServiceNode before,
            CheckServiceNode received,
            @Nullable ServiceVirtualIp address,
            @Unsigned long index) {
        NodeBuilder node = NodeBuilder.from(node(received)).peerName(peer);
        NodeServiceBuilder service = NodeServiceBuilder.from(service(received))
                .peerName(peer)
                .taggedAddresses(addresses(service(received), address));
        Map<String, HealthCheck> oldChecks = new HashMap<>();
        if (before != null) {
            checks(before).forEach(check -> oldChecks.put(check.checkId(), check));
        }
        List<HealthCheck> checks = new ArrayList<>(1);
        for (HealthCheck check : checks(received)) {
            HealthCheckBuilder imported = HealthCheckBuilder.from(check).peerName(peer);
            checks.add(stamp(
                    oldChecks.get(check.checkId()),
                    HealthCheck::raftIndex,
                    at -> imported.raftIndex(at).build(),
                    index));
        }
        return new CheckServiceNode(
                stamp(
                        before == null ? null : node(before),
                        Node::raftIndex,
                        at -> node.raftIndex(at).build(),
                        index),
                stamp(
                        before == null ? null : service(before),
                        NodeService::raftIndex,
                        at -> service.raftIndex(at).build(),
                        index),
                List.copyOf(checks));
    }

    private static @Nullable Map<String, ServiceAddress> addresses(
            NodeService service, @Nullable ServiceVirtualIp address) {
        if (address == null || service.kind().isEmpty()) {
            return service.taggedAddresses();
        }
        Map<String, ServiceAddress> addresses =
                new TreeMap<>(Objects.requireNonNullElse(service.taggedAddresses(), Map.of()));
        addresses.put(ServiceVirtualIp.TAGGED_ADDRESS, new ServiceAddress(address.address(), service.port()));
        if (!address.ipv6().isEmpty()) {
            addresses.put(ServiceVirtualIp.TAGGED_IPV6_ADDRESS, new ServiceAddress(address.ipv6(), service.port()));
        }
        return Collections.unmodifiableMap(addresses);
    }

    /** Returns the old version if the new one differs only in its indexes. */
    private static <T> T stamp(
            @Nullable T before, Function<T, RaftIndex> indexes, Function<RaftIndex, T> after, @Unsigned long index) {
        if (before == null) {
            return after.apply(new RaftIndex(index, index));
        }
        RaftIndex old = indexes.apply(before);
        return after.apply(old).equals(before) ? before : after.apply(new RaftIndex(old.createIndex(), index));
    }
}
