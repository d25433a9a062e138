package dev.praetor.server.join;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.StateReader;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reports servers that have left, or that autopilot has removed, but that are not revoked. Stateless. */
public final class DepartedServerCheck {
    private DepartedServerCheck() {}

    /** Skips the nodes in {@code raftPeers}, because gossip forgets a dead peer when all other servers restart. */
    public static Optional<Observation> of(StateReader state, Collection<Member> members, List<String> raftPeers) {
        List<String> departed = state.table(JoinTables.NODES).rows().prefix(new byte[0]).toList().stream()
                .filter(EnrolledNode::server)
                .filter(node -> RenamedMembers.of(node, state, members).isEmpty())
                .map(EnrolledNode::name)
                .filter(name -> raftPeers.stream().noneMatch(name::equalsIgnoreCase))
                .filter(name -> members.stream()
                        .noneMatch(
                                member -> member.status() != MemberStatus.LEFT && name.equalsIgnoreCase(member.name())))
                .toList();
        if (departed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Problem.SERVER_NOT_REVOKED.observed(
                "These servers are not in the cluster, but are not revoked: " + String.join(", ", departed), departed));
    }
}
