package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.protocol.PermissionRule.check;

import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.FindingCodec;
import dev.praetor.model.join.GossipAccess;
import dev.praetor.model.join.GossipAccessCodec;
import dev.praetor.model.join.NodeProof;
import dev.praetor.model.join.NodeProofCodec;
import dev.praetor.model.recovery.RecoveryPlan;
import dev.praetor.model.recovery.RecoveryPlanCodec;
import dev.praetor.model.recovery.RecoveryRequest;
import dev.praetor.model.recovery.RecoveryRequestCodec;
import dev.praetor.model.recovery.RecoveryResult;
import dev.praetor.model.recovery.RecoveryResultCodec;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.ServerStatusCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.model.settings.SettingsReportCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/**
 * The RPC methods that work without a leader: diagnosis and recovery from lost quorum. They resolve tokens
 * themselves, because a restarted server may not have applied its log.
 */
public final class RecoveryMethods {
    /** Returns the receiving server's report on itself. */
    public static final Method<DCSpecificRequest, ServerStatus> STATUS = new Method<>(
            "Praetor.ServerStatus",
            PermissionRules.none(),
            RateClass.EXEMPT,
            Routing.open(_ -> ""),
            DCSpecificRequestCodec.INSTANCE,
            ServerStatusCodec.INSTANCE);

    /** Returns the findings of {@code doctor} that concern the servers. */
    public static final Method<DCSpecificRequest, List<Finding>> DOCTOR = new Method<>(
            "Praetor.Doctor",
            PermissionRules.of(check(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.leaderless(
                    DCSpecificRequest::datacenter, request -> request.options().token()),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(FindingCodec.INSTANCE));

    /** Returns the worst level among the checks of the servers, without any detail. It needs no permission. */
    public static final Method<DCSpecificRequest, String> DOCTOR_LEVEL = new Method<>(
            "Praetor.DoctorLevel",
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Returns the findings about the tasks that run on the leader. */
    public static final Method<DCSpecificRequest, List<Finding>> LEADER_FINDINGS = new Method<>(
            "Praetor.LeaderFindings",
            PermissionRules.of(check(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.leaderless(
                    DCSpecificRequest::datacenter, request -> request.options().token()),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(FindingCodec.INSTANCE));

    /** Returns the receiving server's settings, which {@code doctor} compares. */
    public static final Method<DCSpecificRequest, SettingsReport> SETTINGS = new Method<>(
            "Praetor.ServerSettings",
            PermissionRules.of(check(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.leaderless(
                    DCSpecificRequest::datacenter, request -> request.options().token()),
            DCSpecificRequestCodec.INSTANCE,
            SettingsReportCodec.INSTANCE);

    /** Plans a recovery from lost quorum. */
    public static final Method<DCSpecificRequest, RecoveryPlan> PLAN = new Method<>(
            "Praetor.RecoveryPlan",
            PermissionRules.of(check(OPERATOR, READ)),
            RateClass.EXEMPT,
            Routing.leaderless(
                    DCSpecificRequest::datacenter, request -> request.options().token()),
            DCSpecificRequestCodec.INSTANCE,
            RecoveryPlanCodec.INSTANCE);

    /** Recovers from lost quorum. */
    public static final Method<RecoveryRequest, RecoveryResult> RECOVER = new Method<>(
            "Praetor.Recover",
            PermissionRules.of(check(OPERATOR, WRITE)),
            RateClass.EXEMPT,
            Routing.leaderless(
                    RecoveryRequest::datacenter,
                    request -> request.writeRequest().token()),
            RecoveryRequestCodec.INSTANCE,
            RecoveryResultCodec.INSTANCE);

    /** Returns the receiving server's gossip keys to an enrolled node. */
    public static final Method<NodeProof, GossipAccess> GOSSIP_ACCESS = new Method<>(
            "Praetor.GossipAccess",
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            NodeProofCodec.INSTANCE,
            GossipAccessCodec.INSTANCE);

    private RecoveryMethods() {}
}
