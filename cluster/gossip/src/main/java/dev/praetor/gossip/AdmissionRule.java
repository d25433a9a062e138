package dev.praetor.gossip;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members may join a pool. Called with all members of a join push/pull, and with the single member of
 * each alive message (wire-gossip.md section 10). Runs on the pool's thread and must not block.
 */
@FunctionalInterface
public interface AdmissionRule {

    /** Admits every member. */
    AdmissionRule ALL = members -> null;

    /**
     * Checks the members as a group.
     *
     * @param members the members as they advertise themselves, with status {@link MemberStatus#LEFT} or
     *     {@link MemberStatus#NONE}
     * @return the reason for rejecting all of them, or {@code null} to admit them
     */
    @Nullable
    String reject(List<Member> members);
}
