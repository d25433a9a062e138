package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;

/**
 * The gossip tag with which a server says that its cluster serves the datacenter, and that any Consul server there is a
 * stray. API responses omit it.
 */
public final class EstablishedTag {
    /** Short, because all tags must fit into 512 bytes. */
    public static final String TAG = "est";

    public static final String VALUE = "1";

    private EstablishedTag() {}

    public static boolean isSet(Member member) {
        return PraetorTag.isSet(member) && member.tag(TAG).equals(VALUE);
    }
}
