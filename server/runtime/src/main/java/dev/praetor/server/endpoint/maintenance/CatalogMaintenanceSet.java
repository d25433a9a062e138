package dev.praetor.server.endpoint.maintenance;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.maintenance.AwaitedChecks;
import dev.praetor.model.maintenance.MaintenanceReply;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.removal.RegistrationOwner;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.AgentlessNode;
import dev.praetor.state.catalog.CatalogReads;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Sets the maintenance mode of any node or instance, or explains why not. Responds after the catalog has changed. */
record CatalogMaintenanceSet(ServerContext context, MaintenanceOrders orders, ServerResults results)
        implements ServiceMethod<MaintenanceRequest, MaintenanceReply> {

    @Override
    public Reply<RpcResponse<MaintenanceReply>> call(MaintenanceRequest request, Permissions permissions) {
        String violation = request.violation();
        if (violation != null) {
            throw new RpcException(violation);
        }
        MaintenanceChange change = MaintenanceChange.authorize(request, permissions, state());
        if (change == null) {
            return Reply.of(Responses.unshared(MaintenanceReply.notFound(MaintenanceMessages.notFound(request))));
        }
        return set(change, permissions).map(reply -> RpcResponse.written(reply, state().index()));
    }

    private Reply<MaintenanceReply> set(MaintenanceChange change, Permissions caller) {
        Member member = RegistrationOwner.memberOf(context.members(), change.node());
        if (RegistrationOwner.isServersService(member, change.serviceId())) {
            return refuse(MaintenanceMessages.SERVERS_SERVICE);
        }
        return switch (RegistrationOwner.of(member)) {
            case NOBODY -> setInCatalog(change, caller);
            case FAILED -> refuse(MaintenanceMessages.down(change));
            case OTHER -> refuse(MaintenanceMessages.consul(change));
            case PRAETOR -> setOnAgent(change, caller);
        };
    }

    private Reply<MaintenanceReply> setInCatalog(MaintenanceChange change, Permissions caller) {
        if (CatalogReads.check(state(), change.node(), HealthCheck.SERF_HEALTH) != null) {
            // The node has an agent that is leaving, or that this server has not seen since it started.
            return refuse(MaintenanceMessages.down(change));
        }
        boolean shared = AgentlessNode.matches(state(), change.node());
        if (shared && change.serviceId().isEmpty()) {
            return refuse(MaintenanceMessages.SHARED_NODE);
        }
        Duration age = change.passedWithin();
        if (age != null) {
            // Every check is asked, because that may start the probe which the next request needs.
            Set<ServerResults.Age> ages =
                    AwaitedChecks.toSucceedAgain(CatalogReads.checks(state(), change.node()), change.serviceId())
                            .stream()
                            .map(check -> results.ageOf(check, age))
                            .collect(Collectors.toSet());
            if (ages.contains(ServerResults.Age.UNKNOWN)) {
                return refuse(MaintenanceMessages.NOT_RUN);
            }
            if (ages.contains(ServerResults.Age.OLD)) {
                return refuse(MaintenanceMessages.notPassed(change));
            }
        }
        return write(shared ? change : change.external(), caller)
                .map(_ -> MaintenanceReply.changed(MaintenanceReply.CATALOG, note(change)));
    }

    private Reply<MaintenanceReply> setOnAgent(MaintenanceChange change, Permissions caller) {
        // Only the check at the claim counts. This one spares the cluster an event for a drain that would fail.
        MinPassing.require(change, state(), caller);
        Runnable prompt = () -> context.events()
                .send(EventNames.REMOVAL, change.node().getBytes(StandardCharsets.UTF_8))
                .whenDone(_ -> {});
        List<String> sidecars = change.sidecarsToDrain(state());
        return orders.offer(change.node(), change.newOrder(), prompt, () -> write(change, caller))
                .map(result -> switch (result) {
                    case EXPIRED -> MaintenanceReply.refused(MaintenanceMessages.expired(change));
                    case DECLINED -> MaintenanceReply.refused(MaintenanceMessages.declined(change));
                    case NOT_PASSED -> MaintenanceReply.refused(MaintenanceMessages.notPassed(change));
                    case UNSUPPORTED -> MaintenanceReply.refused(MaintenanceMessages.cannotTellAge(change));
                    case ABANDONED -> MaintenanceReply.refused(MaintenanceMessages.abandoned(change));
                    case SAVED -> confirmed(change, sidecars, "");
                    case UNSAVED -> confirmed(change, sidecars, MaintenanceMessages.unsaved(change));
                    case UNCONFIRMED -> throw unknownOutcome(MaintenanceMessages.unconfirmed(change));
                });
    }

    private MaintenanceReply confirmed(MaintenanceChange change, List<String> sidecars, String warning) {
        if (!change.isShownBy(state())) {
            throw unknownOutcome(MaintenanceMessages.overtaken(change));
        }
        String note = change.enable() ? sidecarNote(change, sidecars) : note(change);
        return MaintenanceReply.changed(MaintenanceReply.AGENT, (warning + " " + note).strip());
    }

    /** Names no sidecar, because the caller may lack the permission to read it. */
    private String sidecarNote(MaintenanceChange change, List<String> sidecars) {
        StateSnapshot state = state();
        for (String id : sidecars) {
            if (CatalogReads.service(state, change.node(), id) == null) {
                return MaintenanceMessages.SIDECAR_REMOVED;
            }
            if (!change.serviceId().isEmpty()
                    && CatalogReads.checks(state, change.node(), id).stream()
                            .noneMatch(check -> (check.isCritical() && !check.isSuspicion())
                                    || check.type().equals("alias"))) {
                return MaintenanceMessages.SIDECAR_NOT_DRAINED;
            }
        }
        return "";
    }

    private String note(MaintenanceChange change) {
        HealthCheck ofNode = CatalogReads.check(state(), change.node(), HealthCheck.NODE_MAINTENANCE);
        return !change.enable() && ofNode != null && ofNode.serviceId().isEmpty()
                ? MaintenanceMessages.nodeStillDrained(change)
                : "";
    }

    private Reply<?> write(MaintenanceChange change, Permissions caller) {
        return change.write(context.proposals(), context.datacenter(), caller);
    }

    private StateSnapshot state() {
        return context.proposals().state();
    }

    private static Reply<MaintenanceReply> refuse(String reason) {
        return Reply.of(MaintenanceReply.refused(reason));
    }

    private static RpcException unknownOutcome(String reason) {
        return new RpcException(ErrorCode.OUTCOME_UNKNOWN, ErrorMessages.OUTCOME_UNKNOWN + reason);
    }
}
