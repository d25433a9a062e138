package dev.praetor.server.endpoint.federation;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.federation.DatacenterIndexedCheckServiceNodes;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateCodec;
import dev.praetor.model.federation.FederationStateQuery;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateResponse;
import dev.praetor.model.federation.IndexedFederationStates;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.federation.GetFederationState;
import dev.praetor.state.federation.ListFederationStates;
import dev.praetor.state.modules.MessageType;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/**
 * The federation state RPC methods. Any datacenter serves reads, and the primary handles writes (http-api.md rows 148
 * to 150). Thread-safe.
 */
final class FederationEndpoints {

    private final Proposals proposals;
    private final Watches watches;
    private final Clock clock;
    private final boolean inPrimary;

    FederationEndpoints(Proposals proposals, Watches watches, Clock clock, boolean inPrimary) {
        this.proposals = proposals;
        this.watches = watches;
        this.clock = clock;
        this.inPrimary = inPrimary;
    }

    Reply<RpcResponse<Boolean>> apply(FederationStateRequest request) {
        FederationState state = request.state();
        if (state == null || state.datacenter().isEmpty()) {
            throw new RpcException("invalid request: missing federation state datacenter");
        }
        if (!request.op().equals(FederationStateRequest.UPSERT)
                && !request.op().equals(FederationStateRequest.DELETE)) {
            throw new RpcException("Invalid federation state operation: " + request.op());
        }
        FederationState timestamped = state.updatedAt().equals(FederationStateCodec.ZERO.updatedAt())
                ? new FederationState(
                        state.datacenter(),
                        state.meshGateways(),
                        Instant.ofEpochMilli(clock.wallMillis()),
                        state.primaryModifyIndex(),
                        state.raftIndex())
                : state;
        return proposals
                .propose(
                        MessageType.FEDERATION_STATE,
                        new FederationStateRequest(request.datacenter(), request.op(), timestamped, Responses.NO_TOKEN),
                        "")
                .map(_ -> Responses.unshared(true));
    }

    Reply<RpcResponse<FederationStateResponse>> get(FederationStateQuery request, Permissions permissions) {
        return watches.read(
                Read.row(new GetFederationState(request.datacenter()), FederationStateResponse::new)
                        .authorizedFor(permissions),
                request.options());
    }

    Reply<RpcResponse<IndexedFederationStates>> list(DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new ListFederationStates(), IndexedFederationStates::new)
                        .authorizedFor(permissions),
                request.options());
    }

    Reply<RpcResponse<DatacenterIndexedCheckServiceNodes>> gateways(
            DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                        Read.listing(new ListFederationStates(), IndexedFederationStates::new)
                                .authorizedFor(permissions),
                        request.options())
                .map(response -> Responses.unshared(visibleGateways(response.value(), permissions)));
    }

    private static DatacenterIndexedCheckServiceNodes visibleGateways(
            IndexedFederationStates all, Permissions permissions) {
        TreeMap<String, List<CheckServiceNode>> gateways = new TreeMap<>();
        boolean hidden = false;
        for (FederationState state : all.states() == null ? List.<FederationState>of() : all.states()) {
            List<CheckServiceNode> meshGateways = state.meshGateways() == null ? List.of() : state.meshGateways();
            List<CheckServiceNode> visible =
                    AclFilters.HEALTHY_INSTANCES.visible().apply(permissions.authorizer(), meshGateways);
            hidden |= visible.size() < meshGateways.size();
            if (!visible.isEmpty()) {
                gateways.put(state.datacenter(), visible);
            }
        }
        return new DatacenterIndexedCheckServiceNodes(
                gateways, all.meta().filteredByAcls(hidden && permissions.hasToken()));
    }

    /**
     * A secondary datacenter has no states until it has replicated from the primary. The message is Consul's, although
     * it names a different cause.
     */
    void requireReplicated() {
        if (!inPrimary && proposals.state().table(FederationTables.STATES).lastChange() == 0) {
            throw new RpcException(
                    "Federation states are currently disabled until all servers in the datacenter support the feature");
        }
    }
}
