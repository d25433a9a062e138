package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.session.Session;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.catalog.CatalogEquality;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;

/** Writes checks within a transaction (semantics.md rows 3.4, 3.6 and 4.6). Runs on the apply thread. */
public final class CheckStore {

    private final Transaction transaction;

    public CheckStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /**
     * Adds or replaces a check, skipping the write if nothing changed. A critical check invalidates the sessions that
     * depend on it.
     *
     * @throws CommandRejectedException before any write, if the node name or check ID is empty, or the node or service
     *     does not exist
     */
    public void put(HealthCheck check) {
        if (check.node().isEmpty() || check.checkId().isEmpty()) {
            throw new CommandRejectedException(
                    "failed health check lookup: index error: object is missing a value for this index");
        }
        if (CatalogReads.node(transaction, check.node()) == null) {
            throw new CommandRejectedException("Missing node registration");
        }
        HealthCheck existing = CatalogReads.check(transaction, check.node(), check.checkId());
        HealthCheck stored = withDefaults(check);
        boolean changed = existing == null || !CatalogEquality.same(existing, stored);
        if (existing == null || !Names.same(existing.serviceId(), stored.serviceId())) {
            // A definition belongs to the instance that it was registered for.
            CheckDefinitions.remove(transaction, stored.node(), stored.checkId());
        }
        if (changed) {
            long createIndex = existing == null
                    ? transaction.index()
                    : existing.raftIndex().createIndex();
            transaction.put(
                    CatalogTables.CHECKS,
                    HealthCheckBuilder.from(stored)
                            .raftIndex(new RaftIndex(createIndex, transaction.index()))
                            .build());
        }
        if (stored.isCritical()) {
            new SessionStore(transaction).destroyForCheck(stored.node(), stored.checkId());
        }
    }

    /**
     * Returns a check with its default status and its service's name and tags.
     *
     * @throws CommandRejectedException if the service does not exist
     */
    public HealthCheck withDefaults(HealthCheck check) {
        HealthCheckBuilder builder = HealthCheckBuilder.from(check);
        if (check.status().isEmpty()) {
            builder.status(HealthCheck.CRITICAL);
        }
        if (!check.serviceId().isEmpty()) {
            ServiceInstance instance = CatalogReads.service(transaction, check.node(), check.serviceId());
            if (instance == null) {
                throw new CommandRejectedException("Missing service registration");
            }
            NodeService service = instance.service();
            builder.serviceName(service.service()).serviceTags(service.tags());
        }
        return builder.build();
    }

    /** Deletes a check, if it exists, and invalidates the sessions that depend on it. */
    public void delete(String node, String checkId) {
        if (transaction.remove(CatalogTables.CHECKS, CatalogTables.checkKey(node, checkId)) != null) {
            CheckDefinitions.remove(transaction, node, checkId);
            new SessionStore(transaction).destroyForCheck(node, checkId);
        }
    }

    /**
     * Updates the node's session checks that watch this session's name: passing when it is created, critical when it
     * ends. As in Consul, their modify index does not change.
     */
    public void updateSessionChecks(Session session, boolean started) {
        String status = started ? HealthCheck.PASSING : HealthCheck.CRITICAL;
        String output = "Session '" + session.id() + "' " + (started ? "in force" : "is invalid");
        for (HealthCheck check : CatalogReads.checks(transaction, session.node())) {
            if (!check.type().equals("session")
                    || !check.definition().sessionName().equals(session.name())) {
                continue;
            }
            transaction.put(
                    CatalogTables.CHECKS,
                    HealthCheckBuilder.from(check).status(status).output(output).build());
            if (!started) {
                new SessionStore(transaction).destroyForCheck(check.node(), check.checkId());
            }
        }
    }
}
