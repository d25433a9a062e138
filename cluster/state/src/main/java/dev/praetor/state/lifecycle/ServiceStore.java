package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogEquality;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.MetaLimits;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.catalog.ServiceSummary;
import dev.praetor.state.catalog.TagCounts;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.mesh.VirtualIpStore;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes service instances within a transaction (semantics.md rows 4.1, 4.2 and 4.5). Runs on the apply thread. */
public final class ServiceStore {

    private final Transaction transaction;

    public ServiceStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /**
     * Adds or replaces an instance, skipping the write if nothing changed.
     *
     * @throws CommandRejectedException before any write, if the node does not exist, the metadata is invalid or no
     *     virtual IP is left
     */
    public void put(String node, NodeService service) {
        MetaLimits.check(node, service);
        if (CatalogReads.node(transaction, node) == null) {
            throw new CommandRejectedException("Missing node registration");
        }
        ServiceInstance existing = CatalogReads.service(transaction, node, service.id());
        NodeService stored = VirtualIpStore.withRequiredAddress(transaction, normalize(service));
        long createIndex = transaction.index();
        if (existing != null) {
            if (CatalogEquality.same(existing.service(), stored)) {
                return;
            }
            if (!existing.service().service().equals(stored.service())) {
                ReportStateModule.removeForInstance(transaction, node, service.id());
            }
            createIndex = existing.service().raftIndex().createIndex();
        }
        RaftIndex indexes = new RaftIndex(createIndex, transaction.index());
        transaction.put(
                CatalogTables.SERVICES,
                new ServiceInstance(
                        node, NodeServiceBuilder.from(stored).raftIndex(indexes).build()));
        summarize(existing == null ? null : existing.service(), stored);
    }

    /** Adds an instance from a snapshot, preserving its indexes. */
    public void restore(String node, NodeService service) {
        NodeService stored = normalize(service);
        ServiceInstance before = transaction.put(CatalogTables.SERVICES, new ServiceInstance(node, stored));
        summarize(before == null ? null : before.service(), stored);
    }

    /**
     * Resets both weights to 1 if they are missing or invalid: passing below 1, or warning below 0, as observed in
     * Consul.
     */
    public static NodeService normalize(NodeService service) {
        Weights weights = service.weights();
        if (weights == null || weights.passing() < 1 || weights.warning() < 0) {
            return NodeServiceBuilder.from(service).weights(new Weights(1, 1)).build();
        }
        return service;
    }

    /** Deletes an instance and its checks, if it exists. */
    public void delete(String node, String id) {
        ServiceInstance existing = CatalogReads.service(transaction, node, id);
        if (existing == null) {
            return;
        }
        CheckStore checks = new CheckStore(transaction);
        for (HealthCheck check : CatalogReads.checks(transaction, node, id)) {
            checks.delete(check.node(), check.checkId());
        }
        removeRow(node, id);
    }

    /** Removes an instance and its config reports, if it exists, but not its checks. */
    public void removeRow(String node, String id) {
        ServiceInstance removed = transaction.remove(CatalogTables.SERVICES, CatalogTables.serviceKey(node, id));
        if (removed != null) {
            summarize(removed.service(), null);
            ReportStateModule.removeForInstance(transaction, node, id);
        }
    }

    /** Updates the service summaries for a change to one instance. */
    private void summarize(@Nullable NodeService before, @Nullable NodeService after) {
        if (before != null
                && after != null
                && before.service().equals(after.service())
                && Objects.equals(before.tags(), after.tags())) {
            return;
        }
        if (before != null) {
            count(before, -1);
        }
        if (after != null) {
            count(after, 1);
        }
    }

    private void count(NodeService service, int delta) {
        byte[] key = CatalogTables.summaryKey(service.service());
        ServiceSummary existing =
                transaction.table(CatalogTables.SERVICE_NAMES).rows().get(key);
        int instances = (existing == null ? 0 : existing.instances()) + delta;
        if (instances == 0) {
            transaction.remove(CatalogTables.SERVICE_NAMES, key);
            return;
        }
        TagCounts before = existing == null ? TagCounts.EMPTY : existing.tags();
        TagCounts tags = before.plus(service.tags() == null ? List.of() : service.tags(), delta);
        transaction.put(CatalogTables.SERVICE_NAMES, new ServiceSummary(service.service(), instances, tags));
    }
}
