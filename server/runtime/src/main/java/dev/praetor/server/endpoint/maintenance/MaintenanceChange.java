package dev.praetor.server.endpoint.maintenance;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.maintenance.MaintenanceChecks;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An authorized change of maintenance mode.
 *
 * @param check the maintenance check, with the stored spelling of the node and the instance
 */
record MaintenanceChange(
        HealthCheck check,
        boolean enable,
        int minPassing,
        @Nullable Duration passedWithin) {

    private MaintenanceChange(HealthCheck check, MaintenanceRequest request) {
        this(check, request.enables(), request.minPassing(), request.passedWithin());
    }

    /**
     * Finds a request's target, and requires the permission that its agent would.
     *
     * @return {@code null} if the catalog lacks the target
     */
    static @Nullable MaintenanceChange authorize(MaintenanceRequest request, Permissions caller, StateReader state) {
        StoredPermissions stored = new StoredPermissions(caller, state);
        Node node = CatalogReads.node(state, request.node());
        if (request.serviceId().isEmpty()) {
            stored.requireOnNode(Resource.NODE, Access.WRITE, request.node());
            return node == null
                    ? null
                    : new MaintenanceChange(MaintenanceChecks.ofNode(node.node(), request.reason()), request);
        }
        stored.requireInstance(request.node(), request.serviceId());
        ServiceInstance instance = CatalogReads.service(state, request.node(), request.serviceId());
        return node == null || instance == null
                ? null
                : new MaintenanceChange(
                        MaintenanceChecks.ofService(node.node(), instance.service(), request.reason()), request);
    }

    String node() {
        return check.node();
    }

    /** Returns the instance's ID, or an empty string for the whole node. */
    String serviceId() {
        return check.serviceId();
    }

    /** Returns this change for an external node. Its check has no type, because a type means that an agent keeps it. */
    MaintenanceChange external() {
        return new MaintenanceChange(HealthCheckBuilder.from(check).type("").build(), enable, minPassing, passedWithin);
    }

    /** Returns the IDs of the sidecars that this change should take out of the mesh. */
    List<String> sidecarsToDrain(StateReader state) {
        if (!enable) {
            return List.of();
        }
        return CatalogReads.services(state, node()).stream()
                .map(ServiceInstance::service)
                .filter(service -> service.kind().equals("connect-proxy"))
                .filter(service ->
                        serviceId().isEmpty() || Names.same(service.proxy().destinationServiceId(), serviceId()))
                .map(service -> service.id())
                .toList();
    }

    MaintenanceOrder newOrder() {
        return new MaintenanceOrder(
                UUID.randomUUID().toString(),
                serviceId(),
                check.serviceName(),
                enable,
                enable ? check.notes() : "",
                passedWithin);
    }

    /** Whether the catalog has the requested mode. As on an agent, another service's check with this ID is ignored. */
    boolean isShownBy(StateReader state) {
        HealthCheck stored = CatalogReads.check(state, node(), check.checkId());
        if (stored == null || !Names.same(stored.serviceId(), serviceId())) {
            return !enable;
        }
        return enable && stored.isCritical();
    }

    /** Writes the change to the catalog in the caller's name. Enabling the mode again keeps the original reason. */
    Reply<?> write(Proposals proposals, String datacenter, Permissions caller) {
        Command command = command(datacenter);
        Precondition precondition = minPassing == 0 ? Precondition.onCatalog(command) : Precondition.onHealth(command);
        return proposals.by(caller).holding(precondition, command.request(), held -> {
            if (!hasSameTarget(held.state())) {
                throw new RpcException(
                        ErrorCode.CONFLICT,
                        JoinErrors.CONFLICT + "the node or instance was removed or replaced. Nothing was changed.");
            }
            MinPassing.require(this, held.state(), caller);
            return isShownBy(held.state())
                    ? Reply.of(false)
                    : held.propose(command, "").map(_ -> true);
        });
    }

    /** Whether the name on which the permission was checked is still the stored one. */
    private boolean hasSameTarget(StateReader state) {
        if (serviceId().isEmpty()) {
            Node stored = CatalogReads.node(state, node());
            return stored != null && stored.node().equals(node());
        }
        ServiceInstance stored = CatalogReads.service(state, node(), serviceId());
        return stored != null && stored.service().service().equals(check.serviceName());
    }

    private Command command(String datacenter) {
        if (!enable) {
            return new Command(
                    MessageType.DEREGISTER,
                    new DeregisterRequest(datacenter, node(), "", check.checkId(), "", Responses.NO_TOKEN));
        }
        return new Command(
                MessageType.REGISTER,
                new RegisterRequestBuilder()
                        .datacenter(datacenter)
                        .node(node())
                        .skipNodeUpdate(true)
                        .checks(List.of(check))
                        .build());
    }
}
