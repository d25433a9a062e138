package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotConfigCodec;
import dev.praetor.model.operator.AutopilotHealthReply;
import dev.praetor.model.operator.AutopilotHealthReplyCodec;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.operator.AutopilotSetConfigRequestCodec;
import dev.praetor.model.operator.AutopilotState;
import dev.praetor.model.operator.AutopilotStateCodec;
import dev.praetor.model.operator.LeaderTransferRequest;
import dev.praetor.model.operator.LeaderTransferRequestCodec;
import dev.praetor.model.operator.OperatorUsageRequest;
import dev.praetor.model.operator.OperatorUsageRequestCodec;
import dev.praetor.model.operator.RaftConfigurationResponse;
import dev.praetor.model.operator.RaftConfigurationResponseCodec;
import dev.praetor.model.operator.RaftRemovePeerRequest;
import dev.praetor.model.operator.RaftRemovePeerRequestCodec;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.operator.UsageCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The {@code Operator.*} RPC methods (wire-rpc.md section 5). */
public final class OperatorMethods {

    /** Returns the Raft configuration. */
    public static final Method<DCSpecificRequest, RaftConfigurationResponse> RAFT_GET_CONFIGURATION = new Method<>(
            "Operator.RaftGetConfiguration",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            RaftConfigurationResponseCodec.INSTANCE);

    /** Removes a Raft peer by address. */
    public static final Method<RaftRemovePeerRequest, Nothing> RAFT_REMOVE_PEER_BY_ADDRESS = new Method<>(
            "Operator.RaftRemovePeerByAddress",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.write(),
            RaftRemovePeerRequestCodec.INSTANCE,
            new NothingCodec());

    /** Removes a Raft peer by ID. */
    public static final Method<RaftRemovePeerRequest, Nothing> RAFT_REMOVE_PEER_BY_ID = new Method<>(
            "Operator.RaftRemovePeerByID",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.write(),
            RaftRemovePeerRequestCodec.INSTANCE,
            new NothingCodec());

    /** Transfers leadership to another server. A Praetor extension; Consul uses gRPC for this. */
    public static final Method<LeaderTransferRequest, Boolean> TRANSFER_LEADER = new Method<>(
            "Operator.TransferLeader",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.write(),
            LeaderTransferRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns the autopilot configuration. */
    public static final Method<DCSpecificRequest, AutopilotConfig> AUTOPILOT_GET_CONFIGURATION = new Method<>(
            "Operator.AutopilotGetConfiguration",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            AutopilotConfigCodec.INSTANCE);

    /** Replaces the autopilot configuration. Returns false unless check-and-set is used. */
    public static final Method<AutopilotSetConfigRequest, Boolean> AUTOPILOT_SET_CONFIGURATION = new Method<>(
            "Operator.AutopilotSetConfiguration",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.write(),
            AutopilotSetConfigRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns the leader's view of server health. */
    public static final Method<DCSpecificRequest, AutopilotHealthReply> SERVER_HEALTH = new Method<>(
            "Operator.ServerHealth",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            AutopilotHealthReplyCodec.INSTANCE);

    /** Returns the leader's full autopilot state. */
    public static final Method<DCSpecificRequest, AutopilotState> AUTOPILOT_STATE = new Method<>(
            "Operator.AutopilotState",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            AutopilotStateCodec.INSTANCE);

    /** Returns catalog usage counts. */
    public static final Method<OperatorUsageRequest, Usage> USAGE = new Method<>(
            "Operator.Usage",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.<OperatorUsageRequest>local().harmlessToRepeat(),
            OperatorUsageRequestCodec.INSTANCE,
            UsageCodec.INSTANCE);

    private OperatorMethods() {}
}
