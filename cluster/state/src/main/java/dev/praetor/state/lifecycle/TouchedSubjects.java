package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.session.Session;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines which subjects a command touched, as its last step. A subject is touched if a row that its queries read
 * was written. This determines each result's index and which watchers to wake.
 */
public final class TouchedSubjects {

    private final Transaction transaction;

    /** Nodes whose services were already touched by a node check. Avoids work proportional to checks times services. */
    private final Set<String> checkedNodes = new HashSet<>();

    private TouchedSubjects(Transaction transaction) {
        this.transaction = transaction;
    }

    /** Raises the marks of all subjects that the current command touched. */
    public static void raiseMarks(Transaction transaction) {
        List<Change<?>> changes = transaction.changes();
        int written = changes.size();
        TouchedSubjects touches = new TouchedSubjects(transaction);
        for (int position = 0; position < written; position++) {
            Change<?> change = changes.get(position);
            touches.touchRow(change.before());
            touches.touchRow(change.after());
            touches.touchThreshold(change);
            touches.touchGatewayLinks(change.table(), change.before());
            touches.touchGatewayLinks(change.table(), change.after());
        }
    }

    /** Raises the marks that one version of a row affects. */
    private void touchRow(@Nullable Object row) {
        switch (row) {
            case Node node -> touchNode(node);
            case ServiceInstance instance -> {
                raise(MarkKind.NODE_SERVICES, instance.node());
                MarkStore.raise(transaction, MarkKind.SERVICE_NAMES, "");
                touchInstance(instance);
                touchHealth(instance);
            }
            case HealthCheck check -> touchCheck(check);
            case Session session -> {
                raise(MarkKind.NODE_SESSIONS, session.node());
                MarkStore.raise(transaction, MarkKind.SESSION, session.id());
            }
            case Coordinate coordinate -> raise(MarkKind.NODE_COORDINATES, coordinate.node());
            case null, default -> {}
        }
    }

    /** Compares the unparsed values, so that the outcome does not depend on which values a release accepts. */
    private void touchThreshold(Change<?> change) {
        if (change.row() instanceof ServiceConfigEntry defaults
                && !Objects.equals(threshold(change.before()), threshold(change.after()))) {
            raise(MarkKind.HEALTH, defaults.name());
            raise(MarkKind.CONNECT_HEALTH, defaults.name());
            Counters.raise(transaction, Counter.THRESHOLD_CHANGE, transaction.index());
        }
    }

    private static @Nullable String threshold(@Nullable Object row) {
        return row instanceof ServiceConfigEntry defaults && defaults.meta() != null
                ? defaults.meta().get(ServicePolicy.PROTECT_THRESHOLD)
                : null;
    }

    private void touchGatewayLinks(Table<?> table, @Nullable Object row) {
        for (String service : TerminatingGateways.relinkedBy(transaction, table, row)) {
            raise(MarkKind.CONNECT_INSTANCES, service);
            raise(MarkKind.CONNECT_HEALTH, service);
        }
    }

    private void touchNode(Node node) {
        raise(MarkKind.NODE_SERVICES, node.node());
        for (ServiceInstance instance : CatalogReads.services(transaction, node.node())) {
            touchInstance(instance);
            touchHealth(instance);
        }
    }

    private void touchCheck(HealthCheck check) {
        raise(MarkKind.NODE_CHECKS, check.node());
        raise(MarkKind.STATUS, check.status());
        if (!check.serviceName().isEmpty()) {
            raise(MarkKind.SERVICE_CHECKS, check.serviceName());
        }
        if (check.serviceId().isEmpty()) {
            if (checkedNodes.add(check.node())) {
                CatalogReads.services(transaction, check.node()).forEach(this::touchHealth);
            }
            return;
        }
        ServiceInstance instance = CatalogReads.service(transaction, check.node(), check.serviceId());
        if (instance != null) {
            touchHealth(instance);
        }
    }

    private void touchInstance(ServiceInstance instance) {
        raise(MarkKind.INSTANCES, instance.service().service());
        TerminatingGateways.servedBy(transaction, instance.service())
                .forEach(service -> raise(MarkKind.CONNECT_INSTANCES, service));
        String destination = CatalogTables.destination(instance.service());
        if (!destination.isEmpty()) {
            raise(MarkKind.CONNECT_INSTANCES, destination);
        }
    }

    private void touchHealth(ServiceInstance instance) {
        raise(MarkKind.HEALTH, instance.service().service());
        TerminatingGateways.servedBy(transaction, instance.service())
                .forEach(service -> raise(MarkKind.CONNECT_HEALTH, service));
        String destination = CatalogTables.destination(instance.service());
        if (!destination.isEmpty()) {
            raise(MarkKind.CONNECT_HEALTH, destination);
        }
    }

    private void raise(MarkKind kind, String name) {
        MarkStore.raise(transaction, kind, Names.lower(name));
    }
}
