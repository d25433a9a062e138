package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogEquality;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.coordinate.CoordinateTables;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes nodes within a transaction (semantics.md rows 4.1 to 4.5). Runs on the apply thread. */
public final class NodeStore {

    private final Transaction transaction;

    public NodeStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /**
     * Adds or replaces a node, matched by ID and then by name. A known ID with a new name is a rename, which deletes
     * the old node and everything on it. A change only in the case of the name is not written.
     *
     * @throws CommandRejectedException if the name belongs to a healthy node with another ID
     */
    public void put(Node node) {
        Node existing = findReplaced(node);
        if (existing == null) {
            write(node, transaction.index());
            return;
        }
        if (!CatalogEquality.same(existing, node)) {
            write(node, existing.raftIndex().createIndex());
        }
    }

    private void write(Node node, long createIndex) {
        RaftIndex indexes = new RaftIndex(createIndex, transaction.index());
        transaction.put(
                CatalogTables.NODES, NodeBuilder.from(node).raftIndex(indexes).build());
    }

    /** The node whose record is replaced. */
    private @Nullable Node findReplaced(Node node) {
        Node byName = CatalogReads.node(transaction, node.node());
        if (node.id().isEmpty()) {
            return byName;
        }
        Node byId = CatalogReads.nodeById(transaction, node.id());
        if (byId == null) {
            if (byName != null && !byName.id().isEmpty()) {
                requireUnhealthy(byName, node, "");
            }
            return byName;
        }
        if (!Names.same(byId.node(), node.node())) {
            if (byName != null) {
                requireUnhealthy(byName, node, " (" + node.address() + ")");
            }
            delete(byId.node());
        }
        return byId;
    }

    private void requireUnhealthy(Node holder, Node claimant, String address) {
        HealthCheck serfHealth = CatalogReads.check(transaction, holder.node(), "serfHealth");
        if (serfHealth == null || serfHealth.isCritical()) {
            return;
        }
        throw new CommandRejectedException(
                "Error while renaming Node ID: \"" + claimant.id() + "\"" + address + ": Node name "
                        + claimant.node() + " is reserved by node " + holder.id() + " with name " + holder.node() + " ("
                        + holder.address() + ")");
    }

    /** Removes a node with its services, checks, coordinates and sessions; nothing happens when it does not exist. */
    public void delete(String name) {
        if (CatalogReads.node(transaction, name) == null) {
            return;
        }
        ServiceStore services = new ServiceStore(transaction);
        for (ServiceInstance instance : CatalogReads.services(transaction, name)) {
            services.delete(instance.node(), instance.service().id());
        }
        CheckStore checks = new CheckStore(transaction);
        for (HealthCheck check : CatalogReads.checks(transaction, name)) {
            checks.delete(check.node(), check.checkId());
        }
        CoordinateTables.removeForNode(transaction, name);
        transaction.remove(CatalogTables.NODES, CatalogTables.nodeKey(name));
        new SessionStore(transaction).destroyForNode(name);
    }
}
