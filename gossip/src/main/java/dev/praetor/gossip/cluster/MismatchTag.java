package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import java.util.Collection;
import java.util.List;

/** The tag with which a standby names the setting that keeps it from relaying to Consul. It stays after a leave. */
public final class MismatchTag {
    public static final String TAG = "mismatch";

    private MismatchTag() {}

    /** Returns a sentence for each member that has the tag. */
    public static List<String> describe(Collection<Member> members) {
        return members.stream()
                .filter(member -> PraetorTag.isSet(member) && !member.tag(TAG).isEmpty())
                .map(member -> "The standby " + member.name() + " does not relay, because its " + member.tag(TAG)
                        + " differs from Consul's or cannot be compared")
                .sorted()
                .toList();
    }
}
