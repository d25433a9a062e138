package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import java.util.Collection;
import java.util.List;

/** The tag with which a standby names the setting that keeps it from relaying to Consul. It stays after a leave. */
public final class MismatchTag {
    public static final String TAG = "mismatch";

    private MismatchTag() {}

    private static boolean isSet(Member member) {
        return PraetorTag.isSet(member) && !member.tag(TAG).isEmpty();
    }

    /** Returns the names of the members that have the tag. */
    public static List<String> names(Collection<Member> members) {
        return members.stream()
                .filter(MismatchTag::isSet)
                .map(Member::name)
                .sorted()
                .toList();
    }

    /** Returns a sentence for each member that has the tag. */
    public static List<String> describe(Collection<Member> members) {
        return members.stream()
                .filter(MismatchTag::isSet)
                .map(member -> "The standby " + member.name() + " does not relay, because its " + member.tag(TAG)
                        + " differs from Consul's or cannot be compared")
                .sorted()
                .toList();
    }
}
