package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Atomically registers a node, a service and checks (semantics.md row 4.1). Returns nothing. */
public final class ApplyRegister implements CommandHandler<RegisterRequest> {

    @Override
    public @Nullable Object apply(RegisterRequest command, Transaction transaction) {
        CatalogLimits.check(command, transaction);
        List<HealthCheck> checks = checks(command);
        for (HealthCheck check : checks) {
            requireService(check, command, transaction);
        }
        transaction.protect();
        if (!command.skipNodeUpdate() || CatalogReads.node(transaction, command.node()) == null) {
            withErrorPrefix("failed inserting node: ", () -> new NodeStore(transaction).put(node(command)));
        }
        NodeService service = command.service();
        if (service != null) {
            withErrorPrefix(
                    "failed inserting service: ",
                    () -> new ServiceStore(transaction).put(command.node(), withDefaultId(service)));
        }
        for (HealthCheck check : checks) {
            withErrorPrefix(
                    "failed inserting check on node \"" + check.node() + "\": ",
                    () -> new CheckStore(transaction).put(check));
        }
        return null;
    }

    private static void withErrorPrefix(String prefix, Runnable write) {
        try {
            write.run();
        } catch (CommandRejectedException rejection) {
            throw new CommandRejectedException(prefix + rejection.text());
        }
    }

    private static List<HealthCheck> checks(RegisterRequest command) {
        List<HealthCheck> checks = CatalogLimits.requestChecks(command);
        checks.replaceAll(check -> withDefaults(check, command));
        for (HealthCheck check : checks) {
            if (!Names.same(check.node(), command.node())) {
                throw new CommandRejectedException("Node '" + check.node() + "' for check '" + check.checkId()
                        + "' doesn't match register request node '" + command.node() + "'");
            }
        }
        return checks;
    }

    private static HealthCheck withDefaults(HealthCheck check, RegisterRequest command) {
        HealthCheckBuilder builder = HealthCheckBuilder.from(check);
        if (check.checkId().isEmpty()) {
            builder.checkId(check.name());
        }
        if (check.node().isEmpty()) {
            builder.node(command.node());
        }
        return builder.build();
    }

    /** A check's service must be in the same request or already on the node. The ID is case-sensitive here. */
    private static void requireService(HealthCheck check, RegisterRequest command, Transaction transaction) {
        String id = check.serviceId();
        NodeService registered = command.service();
        if (id.isEmpty()
                || (registered != null && withDefaultId(registered).id().equals(id))) {
            return;
        }
        ServiceInstance existing = CatalogReads.service(transaction, command.node(), id);
        if (existing == null || !existing.service().id().equals(id)) {
            throw new CommandRejectedException(
                    "Unknown service ID '" + id + "' for check ID '" + check.checkId() + "'");
        }
    }

    private static NodeService withDefaultId(NodeService service) {
        return service.id().isEmpty()
                ? NodeServiceBuilder.from(service).id(service.service()).build()
                : service;
    }

    /** Returns the node that a registration describes. */
    public static Node node(RegisterRequest command) {
        return node(command, new RaftIndex(0, 0));
    }

    /** Returns the node of a registration with the given indexes. A snapshot record has its own. */
    public static Node node(RegisterRequest command, RaftIndex indexes) {
        return new Node(
                command.id(),
                command.node(),
                command.address(),
                command.datacenter(),
                "",
                command.peerName(),
                command.taggedAddresses(),
                command.nodeMeta(),
                command.locality(),
                indexes);
    }
}
