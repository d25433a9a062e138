package dev.praetor.gossip;

import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.List;

/** The members that an agent knows, however it learns of them. Thread-safe. */
public interface Membership {

    /** Returns the local member. */
    Member self();

    /** Returns all known members, including failed and left members that have not been reaped. */
    List<Member> members();

    /** Returns the members that have a name, ignoring case, in the order of {@link #members}. */
    default List<Member> membersNamed(String name) {
        return members().stream()
                .filter(member -> member.name().equalsIgnoreCase(name))
                .toList();
    }

    /**
     * Marks a failed member as left.
     *
     * @param prune whether to remove it from the member list entirely
     * @return whether the member exists
     */
    Reply<Boolean> forceLeave(String name, boolean prune);

    /**
     * Returns the time until a failed member is reaped, and so removed from the catalog. Returns zero for any other
     * member.
     */
    Reply<Duration> timeUntilReaped(String name);
}
