package dev.praetor.protocol;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.join.CaRotationRequest;
import dev.praetor.model.join.CaRotationRequestCodec;
import dev.praetor.model.join.ClusterCaStatus;
import dev.praetor.model.join.ClusterCaStatusCodec;
import dev.praetor.model.join.IndexedClusterTrust;
import dev.praetor.model.join.IndexedClusterTrustCodec;
import dev.praetor.model.join.NodeProof;
import dev.praetor.model.join.NodeProofCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods that rotate the CA of a cluster from {@code init}. */
public final class ClusterCaMethods {
    /** Requires {@code acl:write}, because the holder of the CA's key can act as a server. */
    public static final Method<CaRotationRequest, ClusterCaStatus> ROTATE = new Method<>(
            "ClusterCA.Rotate",
            PermissionRules.of(PermissionRule.require(Resource.ACL, Access.WRITE)),
            RateClass.WRITE,
            Routing.write(),
            CaRotationRequestCodec.INSTANCE,
            ClusterCaStatusCodec.INSTANCE);

    public static final Method<DCSpecificRequest, ClusterCaStatus> STATUS = new Method<>(
            "ClusterCA.Status",
            PermissionRules.of(PermissionRule.require(Resource.OPERATOR, Access.READ)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            ClusterCaStatusCodec.INSTANCE);

    /** The blocking query with which agents follow rotations. Its result is public. */
    public static final Method<DCSpecificRequest, IndexedClusterTrust> TRUST = new Method<>(
            "ClusterCA.Trust",
            PermissionRules.none(),
            RateClass.READ,
            Routing.openRead(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedClusterTrustCodec.INSTANCE);

    /** Records that a node has completed a step, and returns the step. */
    public static final Method<NodeProof, String> CONFIRM = new Method<>(
            "ClusterCA.Confirm",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(_ -> ""),
            NodeProofCodec.INSTANCE,
            Codecs.STRING);

    private ClusterCaMethods() {}
}
