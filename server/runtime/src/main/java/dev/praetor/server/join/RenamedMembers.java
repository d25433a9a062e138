package dev.praetor.server.join;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.state.table.Names;
import java.util.Collection;
import java.util.List;

/**
 * Finds the members that use a node's certificate under another name, which they say in a tag. The enrolled name looks
 * like a departed node, but revoking that node disconnects the agent.
 */
final class RenamedMembers {

    private RenamedMembers() {}

    /** Returns the members that use a node's certificate under another name, and have not left. */
    static List<Member> of(EnrolledNode node, Collection<Member> members) {
        return members.stream()
                .filter(member -> member.status() != MemberStatus.LEFT && !Names.same(member.name(), node.name()))
                .filter(member -> {
                    String enrollment = EnrollmentTag.idPrefix(member);
                    return !enrollment.isEmpty() && node.id().startsWith(enrollment);
                })
                .toList();
    }
}
