package dev.praetor.protocol;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.heartbeat.AgentReports;
import dev.praetor.model.heartbeat.AgentReportsCodec;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.heartbeat.ForceLeaveRequestCodec;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatRequestCodec;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatResponseCodec;
import dev.praetor.model.heartbeat.MemberPage;
import dev.praetor.model.heartbeat.MemberPageCodec;
import dev.praetor.model.heartbeat.MemberPageRequest;
import dev.praetor.model.heartbeat.MemberPageRequestCodec;
import dev.praetor.model.heartbeat.ReportSession;
import dev.praetor.model.heartbeat.ReportSessionCodec;
import dev.praetor.model.heartbeat.RivalQuery;
import dev.praetor.model.heartbeat.RivalQueryCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods that keep client agents without gossip in the cluster. */
public final class HeartbeatMethods {

    /**
     * Tells a server that an agent is alive or leaving. The server holds the call until it has news or the next heartbeat
     * is due. It works without a leader, and the node's certificate can take the place of the permission.
     */
    public static final Method<HeartbeatRequest, HeartbeatResponse> HEARTBEAT = new Method<>(
            "Praetor.Heartbeat",
            PermissionRules.of(PermissionRule.check(Resource.NODE, Access.WRITE)),
            RateClass.EXEMPT,
            Routing.leaderless(_ -> "", request -> request.writeRequest().token()),
            HeartbeatRequestCodec.INSTANCE,
            HeartbeatResponseCodec.INSTANCE);

    /**
     * Passes a server's changes to the leader, which first calls {@link #CONFIRM} for a new session. Not idempotent: after
     * a failure, open a new session.
     */
    public static final Method<AgentReports, Boolean> REPORT =
            betweenServers("Praetor.ReportAgents", AgentReportsCodec.INSTANCE);

    /** Returns whether the receiver reports in this session. */
    public static final Method<ReportSession, Boolean> CONFIRM =
            betweenServers("Praetor.ConfirmAgentReports", ReportSessionCodec.INSTANCE);

    /**
     * Returns whether another process still sends an agent's heartbeats to the receiver, which takes up to a few seconds.
     * The caller needs the agent's node ID, and can cause nothing but an early heartbeat, so it is not confirmed.
     */
    public static final Method<RivalQuery, Boolean> FIND_RIVAL =
            betweenServers("Praetor.FindRivalAgent", RivalQueryCodec.INSTANCE);

    /** Lists the members that an agent's own pool lacks. It works without a leader. */
    public static final Method<MemberPageRequest, MemberPage> MEMBERS = new Method<>(
            "Praetor.Members",
            PermissionRules.of(PermissionRule.filter(Resource.NODE)),
            RateClass.READ,
            Routing.<MemberPageRequest>local().harmlessToRepeat(),
            MemberPageRequestCodec.INSTANCE,
            MemberPageCodec.INSTANCE);

    /** Marks an agent without gossip as left, or forgets a lost server. Returns whether it exists. */
    public static final Method<ForceLeaveRequest, Boolean> FORCE_LEAVE_AGENT =
            forceLeave("Praetor.ForceLeaveAgent", Routing.write());

    /** Marks a member of the LAN pool as left, and returns whether it exists. Like gossip, it needs no leader. */
    public static final Method<ForceLeaveRequest, Boolean> FORCE_LEAVE_IN_POOL = forceLeave(
            "Praetor.ForceLeaveInPool",
            Routing.local(
                    ForceLeaveRequest::datacenter,
                    request -> request.writeRequest().token()));

    private HeartbeatMethods() {}

    private static Method<ForceLeaveRequest, Boolean> forceLeave(String name, Routing<ForceLeaveRequest> routing) {
        return new Method<>(
                name,
                PermissionRules.of(PermissionRule.require(Resource.OPERATOR, Access.WRITE)),
                RateClass.WRITE,
                routing,
                ForceLeaveRequestCodec.INSTANCE,
                Codecs.BOOL);
    }

    private static <Q> Method<Q, Boolean> betweenServers(String name, Codec<Q> request) {
        return new Method<>(
                name, PermissionRules.none(), RateClass.EXEMPT, Routing.open(_ -> ""), request, Codecs.BOOL);
    }
}
