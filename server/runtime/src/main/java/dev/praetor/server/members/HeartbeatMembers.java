package dev.praetor.server.members;

import dev.praetor.base.go.GoAddress;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;

/** Presents agents without gossip as pool members. Pure. */
public final class HeartbeatMembers {

    private HeartbeatMembers() {}

    /** Describes this process, if it is such an agent. */
    public static AgentDetails describe(
            String name, String id, InetAddress address, String enrollment, Duration reconnectTimeout) {
        return new AgentDetails(
                name,
                id,
                GoAddress.text(address),
                ClientTags.BUILD,
                PraetorTag.currentBuild(),
                enrollment,
                reconnectTimeout);
    }

    /** Returns the member that a live agent would be in a pool. It has no gossip port. */
    public static Member of(String datacenter, AgentDetails agent) {
        Map<String, String> tags = new ClientTags(datacenter, agent.id(), agent.reconnectTimeout()).lan();
        tags.put("build", agent.build());
        tags = NoGossipTag.addTo(
                PraetorTag.addTo(new EnrollmentTag(agent.enrollment(), false).addTo(tags), agent.praetorBuild()));
        return ServerTags.member(
                agent.name(), new InetSocketAddress(GoAddress.of(agent.address()), 0), Map.copyOf(tags));
    }

    static Member of(String datacenter, HeartbeatAgent row) {
        MemberStatus status = switch (row.status()) {
            case HeartbeatAgent.ALIVE -> MemberStatus.ALIVE;
            case HeartbeatAgent.LEFT -> MemberStatus.LEFT;
            default -> MemberStatus.FAILED;
        };
        return of(datacenter, row.details()).with(status);
    }
}
