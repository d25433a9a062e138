package dev.praetor.server.join;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.server.autopilot.LostServerMarks;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The servers that are no longer in the cluster, although no operator has removed them. Autopilot erases a dead server
 * from Raft and the catalog, but the cluster still lacks it.
 *
 * @param enrolled those from {@code init} or {@code join} that are not revoked
 * @param marked those of a manual setup, which only {@link LostServerMarks} remember
 */
public record MissingServers(List<String> enrolled, List<String> marked) {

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
        return new MissingServers(
                state.table(JoinTables.NODES).rows().prefix(new byte[0]).toList().stream()
                        .filter(EnrolledNode::server)
                        .filter(node -> RenamedMembers.of(node, state, members).isEmpty())
                        .map(EnrolledNode::name)
                        .filter(isAbsent)
                        .toList(),
                LostServerMarks.names(state).stream().filter(isAbsent).toList());
    }

    public List<String> names() {
        return Stream.concat(enrolled.stream(), marked.stream()).distinct().toList();
    }

    /** Returns the findings for {@code doctor}. */
    public List<Observation> findings() {
        List<Observation> findings = new ArrayList<>();
        if (!enrolled.isEmpty()) {
            findings.add(Problem.SERVER_NOT_REVOKED.observed(
                    "These servers are not in the cluster, but are not revoked: " + String.join(", ", enrolled),
                    enrolled));
        }
        if (!marked.isEmpty()) {
            findings.add(Problem.SERVER_MISSING.observed(
                    "These servers failed, and have not returned since autopilot removed them: "
                            + String.join(", ", marked),
                    marked));
        }
        return findings;
    }
}
