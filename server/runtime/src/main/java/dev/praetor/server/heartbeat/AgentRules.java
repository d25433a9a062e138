package dev.praetor.server.heartbeat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.server.members.AllMembers;
import dev.praetor.server.members.MemberIdentity;
import dev.praetor.server.members.ServerMember;
import dev.praetor.state.migration.MigrationStateModule;
import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether an agent without gossip may be a member. The rules are those of a gossip pool. Thread-safe. */
record AgentRules(String datacenter, Consensus consensus, AllMembers members, BooleanSupplier agentlessReserved) {

    /** The longest node name, and the longest of an agent's other values, in characters. */
    static final int MAX_LENGTH = 512;

    /** @throws RpcException if the request could never be accepted */
    void validate(HeartbeatRequest request) {
        AgentDetails agent = request.agent();
        if (Stream.of(
                        request.datacenter(),
                        request.processSecret(),
                        request.voucher(),
                        agent.name(),
                        agent.id(),
                        agent.address(),
                        agent.build(),
                        agent.praetorBuild(),
                        agent.enrollment())
                .anyMatch(value -> value.length() > MAX_LENGTH)) {
            throw new RpcException("Invalid heartbeat: a value is longer than " + MAX_LENGTH + " characters");
        }
        if (agent.name().isEmpty() || !Uuids.isValid(agent.id())) {
            throw new RpcException("Invalid heartbeat: it needs a node name and a UUID, but has "
                    + GoQuote.quote(agent.name()) + " and " + GoQuote.quote(agent.id()));
        }
        if (request.processSecret().isEmpty()) {
            throw new RpcException("Invalid heartbeat: it has no process secret");
        }
        InetAddress address = GoAddress.parse(agent.address());
        if (address == null || !GoAddress.text(address).equals(agent.address())) {
            throw new RpcException("Invalid heartbeat: " + GoQuote.quote(agent.address()) + " is not an IP address");
        }
        if (!request.datacenter().equals(datacenter)) {
            throw new RpcException(
                    "Member '" + agent.name() + "' part of wrong datacenter '" + request.datacenter() + "'");
        }
    }

    /** Returns why an agent cannot be a member at the moment, or null. A name belongs to its first live agent. */
    @Nullable
    String objection(AgentDetails agent) {
        StoredMigration migration = MigrationStateModule.read(consensus.snapshot());
        if (migration != null && !migration.isIn(MigrationRecord.ACTIVE)) {
            return "This server is a standby, and Consul does not support agents without gossip; finish the takeover,"
                    + " or set gossip_lan.enabled = true";
        }
        if (Agentless.isNode(agent.name()) && agentlessReserved.getAsBoolean()) {
            return Agentless.RESERVED_NAME;
        }
        for (Member holder : members.membersNamed(agent.name())) {
            String address = GoAddress.text(holder.address().getAddress());
            boolean isServer = ServerMember.ofPeer(holder) != null && holder.status() != MemberStatus.LEFT;
            boolean isSame = holder.name().equals(agent.name())
                    && holder.tag("id").equals(agent.id())
                    && address.equals(agent.address());
            if (isServer || (holder.status() == MemberStatus.ALIVE && !isSame)) {
                return "Node name conflicts with another node at " + address + ". Names must be unique!";
            }
        }
        if (consensus.members().stream().anyMatch(peer -> peer.id().equalsIgnoreCase(agent.id()))) {
            // The agent's leave would remove that peer.
            return "The node ID " + GoQuote.quote(agent.id())
                    + " belongs to a server; delete the node-id file in this agent's data directory";
        }
        return MemberIdentity.idConflict(consensus.snapshot(), members, agent.name(), agent.id());
    }
}
