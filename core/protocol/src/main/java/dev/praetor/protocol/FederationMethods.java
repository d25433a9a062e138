package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.federation.DatacenterIndexedCheckServiceNodes;
import dev.praetor.model.federation.DatacenterIndexedCheckServiceNodesCodec;
import dev.praetor.model.federation.FederationStateQuery;
import dev.praetor.model.federation.FederationStateQueryCodec;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateRequestCodec;
import dev.praetor.model.federation.FederationStateResponse;
import dev.praetor.model.federation.FederationStateResponseCodec;
import dev.praetor.model.federation.IndexedFederationStates;
import dev.praetor.model.federation.IndexedFederationStatesCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The federation state RPC methods (wire-rpc.md section 5). */
public final class FederationMethods {

    /** Writes or deletes a datacenter's federation state. */
    public static final Method<FederationStateRequest, Boolean> APPLY = new Method<>(
            "FederationState.Apply",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.<FederationStateRequest>write()
                    .inPrimary(
                            (_, _, _) -> true,
                            (request, primary) -> new FederationStateRequest(
                                    primary, request.op(), request.state(), request.writeRequest())),
            FederationStateRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Reads one datacenter's federation state. */
    public static final Method<FederationStateQuery, FederationStateResponse> GET = new Method<>(
            "FederationState.Get",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(FederationStateQuery::targetDatacenter, FederationStateQuery::options),
            FederationStateQueryCodec.INSTANCE,
            FederationStateResponseCodec.INSTANCE);

    /** Lists all federation states. */
    public static final Method<DCSpecificRequest, IndexedFederationStates> LIST = new Method<>(
            "FederationState.List",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedFederationStatesCodec.INSTANCE);

    /** Lists the mesh gateways of every datacenter that has any. */
    public static final Method<DCSpecificRequest, DatacenterIndexedCheckServiceNodes> LIST_MESH_GATEWAYS = new Method<>(
            "FederationState.ListMeshGateways",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            DatacenterIndexedCheckServiceNodesCodec.INSTANCE);

    private FederationMethods() {}
}
