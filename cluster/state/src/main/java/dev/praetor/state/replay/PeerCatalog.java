package dev.praetor.state.replay;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogEquality;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.lifecycle.ApplyRegister;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the nodes, services and checks that Consul imports from its peers, in a protected transaction. */
final class PeerCatalog {
    private final Transaction transaction;
    private final ConsulVirtualIps addresses;
    private final ConsulEquality equality;

    PeerCatalog(Transaction transaction, ConsulVirtualIps addresses, ConsulEquality equality) {
        this.transaction = transaction;
        this.addresses = addresses;
        this.equality = equality;
    }

    void register(RegisterRequest request) {
        ImportedNode target = ImportedNode.named(transaction, request.peerName(), request.node());
        if (target == null || !request.skipNodeUpdate()) {
            target = put(target, ApplyRegister.node(request));
        }
        if (request.service() != null) {
            put(target, request.service());
        }
        for (HealthCheck check : LocalCatalog.checks(request)) {
            put(target, check);
        }
        target.save(transaction);
    }

    private ImportedNode put(@Nullable ImportedNode named, Node requested) {
        if (named != null && CatalogEquality.same(named.node(), requested)) {
            return named;
        }
        RaftIndex replaced = named == null ? null : named.node().raftIndex();
        if (!requested.id().isEmpty() && (named == null || !named.node().id().equalsIgnoreCase(requested.id()))) {
            if (named != null && named.checks.containsKey(Names.lower(HealthCheck.SERF_HEALTH))) {
                throw new UnknownOutcomeException("an imported node that may take the name of a healthy one");
            }
            ImportedNode renamed = ImportedNode.find(
                    transaction, requested.peerName(), other -> other.id().equalsIgnoreCase(requested.id()));
            if (renamed != null) {
                replaced = renamed.node().raftIndex();
                delete(renamed);
            }
        }
        Node node = NodeBuilder.from(requested).raftIndex(modified(replaced)).build();
        if (named == null) {
            return new ImportedNode(node);
        }
        named.node(node);
        return named;
    }

    private void put(ImportedNode target, NodeService requested) {
        NodeService existing = target.services.get(Names.lower(requested.id()));
        if (existing != null && equality.repeats(existing, requested)) {
            return;
        }
        LocalCatalog.requireValid(requested);
        NodeService updated = ConsulEquality.stored(addresses.tag(requested));
        if (existing == null || !equality.same(existing, updated)) {
            target.services.put(
                    Names.lower(requested.id()),
                    NodeServiceBuilder.from(updated)
                            .raftIndex(modified(existing == null ? null : existing.raftIndex()))
                            .build());
        }
    }

    private void put(ImportedNode target, HealthCheck requested) {
        if (requested.checkId().isEmpty()) {
            throw new CommandRejectedException("a check has no ID");
        }
        HealthCheckBuilder updated = HealthCheckBuilder.from(requested);
        if (requested.status().isEmpty()) {
            updated.status(HealthCheck.CRITICAL);
        }
        if (!requested.serviceId().isEmpty()) {
            NodeService service = target.services.get(Names.lower(requested.serviceId()));
            if (service == null) {
                throw new CommandRejectedException("Missing service registration");
            }
            updated.serviceName(service.service()).serviceTags(service.tags());
        }
        HealthCheck existing = target.checks.get(Names.lower(requested.checkId()));
        if (existing == null || !equality.same(existing, updated.build())) {
            target.checks.put(
                    Names.lower(requested.checkId()),
                    updated.raftIndex(modified(existing == null ? null : existing.raftIndex()))
                            .build());
        }
    }

    private RaftIndex modified(@Nullable RaftIndex existing) {
        return new RaftIndex(existing == null ? transaction.index() : existing.createIndex(), transaction.index());
    }

    void deregister(DeregisterRequest request) {
        ImportedNode target = ImportedNode.named(transaction, request.peerName(), request.node());
        if (target == null) {
            return;
        }
        if (!request.serviceId().isEmpty()) {
            NodeService service = target.services.get(Names.lower(request.serviceId()));
            if (service != null
                    && target.checks.values().stream()
                            .map(HealthCheck::serviceId)
                            .anyMatch(id -> Names.same(id, service.id()) && !id.equals(service.id()))) {
                throw new UnknownOutcomeException(LocalCatalog.TWO_SPELLINGS);
            }
            deleteService(target, request.serviceId());
        } else if (!request.checkId().isEmpty()) {
            target.checks.remove(Names.lower(request.checkId()));
            target.save(transaction);
        } else {
            delete(target);
        }
    }

    private void delete(ImportedNode target) {
        for (String id : List.copyOf(target.services.keySet())) {
            deleteService(target, id);
        }
        target.delete(transaction);
    }

    private void deleteService(ImportedNode target, String id) {
        NodeService deleted = target.services.remove(Names.lower(id));
        if (deleted == null) {
            return;
        }
        target.checks.values().removeIf(check -> Names.same(check.serviceId(), id));
        target.save(transaction);
        if (addresses.hasAddress(deleted)
                && !ImportedNode.hasInstance(transaction, deleted.peerName(), deleted.service())) {
            addresses.release(deleted);
        }
    }
}
