package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.replicas.CompareRequest;
import dev.praetor.model.replicas.CompareRequestCodec;
import dev.praetor.model.replicas.HashRequest;
import dev.praetor.model.replicas.HashRequestCodec;
import dev.praetor.model.replicas.HashResponse;
import dev.praetor.model.replicas.HashResponseCodec;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaReportCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;

/** The RPC methods that compare the servers' states.  They store nothing. */
public final class ReplicaMethods {
    /** Runs a comparison, which can lead to a repair. */
    public static final Method<CompareRequest, ReplicaReport> COMPARE = new Method<>(
            "Praetor.CompareReplicas",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.write(),
            CompareRequestCodec.INSTANCE,
            ReplicaReportCodec.INSTANCE);

    /** Returns the last comparison. */
    public static final Method<DCSpecificRequest, ReplicaReport> REPORT = new Method<>(
            "Praetor.ReplicaReport",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            ReplicaReportCodec.INSTANCE);

    /** Returns the receiving server's hashes to a caller that knows the checkpoint's ID from the Raft log. */
    public static final Method<HashRequest, HashResponse> HASHES = new Method<>(
            "Praetor.ReplicaHashes",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.open(_ -> ""),
            HashRequestCodec.INSTANCE,
            HashResponseCodec.INSTANCE);

    private ReplicaMethods() {}
}
