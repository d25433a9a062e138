package dev.praetor.server.join;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.server.leader.ServerMark;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers that are no longer in the cluster, but still need an operator's attention. Autopilot erases a dead server
 * from Raft and the catalog, but the cluster still lacks it.
 *
 * @param lost those that no operator has removed
 * @param notRevoked those from {@code init} or {@code join} that have left, and still hold valid credentials
 */
public record MissingServers(List<String> lost, List<String> notRevoked) {

    /** Finds none without a leader, because this server may then be the one that is cut off. */
    public static MissingServers of(ServerContext context) {
        if (context.consensus().leadership().leaderId().isEmpty()) {
            return new MissingServers(List.of(), List.of());
        }
        List<String> raftPeers = context.consensus().members().stream()
                .map(peer -> context.nodeNames().apply(peer.id()))
                .toList();
        return of(context.consensus().snapshot(), context.pools().lan().members(), raftPeers);
    }

    /** Skips the nodes in {@code raftPeers}, because gossip forgets a dead peer when all other servers restart. */
    public static MissingServers of(StateReader state, Collection<Member> members, List<String> raftPeers) {
        Predicate<String> isAbsent = name -> raftPeers.stream().noneMatch(name::equalsIgnoreCase)
                && members.stream()
                        .noneMatch(
                                member -> member.status() != MemberStatus.LEFT && name.equalsIgnoreCase(member.name()));
        List<String> enrolled = state.table(JoinTables.NODES).rows().prefix(new byte[0]).toList().stream()
                .filter(EnrolledNode::server)
                .filter(node -> RenamedMembers.of(node, members).isEmpty())
                .map(EnrolledNode::name)
                .toList();
        Map<Boolean, List<String>> hasLeft = Stream.concat(enrolled.stream(), ServerMark.LOST.names(state).stream())
                .distinct()
                .filter(isAbsent)
                .collect(Collectors.partitioningBy(name -> ServerMark.LEFT.isSet(state, name)));
        return new MissingServers(hasLeft.getOrDefault(false, List.of()), hasLeft.getOrDefault(true, List.of()));
    }

    /** Returns the findings for {@code doctor}. */
    public List<Observation> findings() {
        List<Observation> findings = new ArrayList<>();
        if (!lost.isEmpty()) {
            findings.add(Problem.SERVER_MISSING.observed(
                    "These servers are no longer in the cluster: " + String.join(", ", lost), lost));
        }
        if (!notRevoked.isEmpty()) {
            findings.add(Problem.SERVER_NOT_REVOKED.observed(
                    "These servers have left, but are not revoked: " + String.join(", ", notRevoked), notRevoked));
        }
        return findings;
    }
}
