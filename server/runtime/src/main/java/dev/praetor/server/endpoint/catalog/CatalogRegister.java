package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Submission;
import dev.praetor.gossip.Membership;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.SharedNodeRules;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.members.MemberIdentity;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Registers a node, a service and checks in one command (semantics.md 4.1, http-api.md 2.3.1). */
public record CatalogRegister(
        Proposals proposals, VirtualIpActivation virtualIps, BooleanSupplier agentlessReserved, Membership members)
        implements TicketedWrite<RegisterRequest, Nothing> {

    @Override
    public Reply<RpcResponse<Nothing>> call(RegisterRequest request, Permissions permissions) {
        RegisterRequest prepared = prepare(request);
        if (Agentless.isNode(prepared.node())) {
            requireAllowedOnAgentless(prepared);
        }
        boolean shared = Agentless.isNode(prepared.node()) && agentlessReserved.getAsBoolean();
        Reply<Submission.Applied> written =
                proposals.proposeToCatalog(new Command(MessageType.REGISTER, prepared), permissions, state -> {
                    CatalogPermissions.require(permissions, prepared, state);
                    requireNoIdConflict(prepared, state);
                    if (shared) {
                        requireSharedNodeRules(prepared, state);
                    }
                });
        return virtualIps
                .after(written, VirtualIpActivation.usesMesh(prepared.service()))
                .map(applied -> RpcResponse.written(Nothing.INSTANCE, applied.index()));
    }

    @Override
    public Nothing responseTo(@Nullable Object result, Permissions permissions) {
        return Nothing.INSTANCE;
    }

    private void requireNoIdConflict(RegisterRequest request, StateSnapshot state) {
        String conflict = MemberIdentity.idConflict(state, members, request.node(), request.id());
        if (conflict != null && !(request.skipNodeUpdate() && CatalogReads.node(state, request.node()) != null)) {
            throw new RpcException(conflict);
        }
    }

    private void requireAllowedOnAgentless(RegisterRequest request) {
        Node kept = request.skipNodeUpdate() ? CatalogReads.node(proposals.state(), request.node()) : null;
        String address = kept == null ? request.address() : kept.address();
        NodeRules.requireNameAllowed(request.node(), request.id(), address, agentlessReserved);
        CatalogLimits.requestChecks(request)
                .forEach(check -> NodeRules.requireCheckAllowed(request.node(), check.checkId(), agentlessReserved));
    }

    private static void requireSharedNodeRules(RegisterRequest request, StateReader state) {
        if (request.service() != null) {
            SharedNodeRules.requireAddress(request.service());
        }
        CatalogLimits.requestChecks(request)
                .forEach(check -> SharedNodeRules.requireOwnCheckId(state, check.checkId(), check.serviceId()));
    }

    /**
     * Normalizes a registration for the log: merges the checks into one list, fills in defaults and drops the token.
     *
     * @throws RpcException with the first error that can be found without reading the state
     */
    static RegisterRequest prepare(RegisterRequest request) {
        requireLocal(request.peerName());
        if (request.service() != null) {
            requireLocal(request.service().peerName());
        }
        NodeRules.requireValid(request.node(), request.id());
        if (request.address().isEmpty() && !request.skipNodeUpdate()) {
            throw new RpcException("Must provide address if SkipNodeUpdate is not set");
        }
        NodeService service = request.service() == null ? null : ServiceRules.prepare(request.service());
        return RegisterRequestBuilder.from(request)
                .service(service)
                .check(null)
                .checks(checks(request))
                .writeRequest(Responses.NO_TOKEN)
                .build();
    }

    /** Rejects a local row that names a peer, because ACL filters would treat it as imported. */
    public static void requireLocal(String peerName) {
        if (!peerName.isEmpty()) {
            throw new RpcException("cannot register requests with PeerName in them");
        }
    }

    private static List<HealthCheck> checks(RegisterRequest request) {
        List<HealthCheck> checks = new ArrayList<>();
        if (request.checks() != null) {
            checks.addAll(request.checks());
        }
        if (request.check() != null) {
            checks.add(request.check());
        }
        checks.replaceAll(check -> prepare(check, request.node()));
        return List.copyOf(checks);
    }

    private static HealthCheck prepare(HealthCheck check, String node) {
        requireLocal(check.peerName());
        HealthCheckBuilder prepared = HealthCheckBuilder.from(check);
        String id = check.checkId().isEmpty() ? check.name() : check.checkId();
        prepared.checkId(id);
        if (check.node().isEmpty()) {
            prepared.node(node);
        } else if (!check.node().equalsIgnoreCase(node)) {
            throw new RpcException("Node '" + check.node() + "' for check '" + id
                    + "' doesn't match register request node '" + node + "'");
        }
        if (check.type().isEmpty()) {
            prepared.type(CheckTypes.of(check.definition()));
        }
        return prepared.build();
    }
}
