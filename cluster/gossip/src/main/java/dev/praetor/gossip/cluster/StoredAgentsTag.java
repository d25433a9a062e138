package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;

/**
 * Marks a server that stores agents without gossip. Other agents call the servers for {@code members} and
 * {@code force-leave} only if they see it, so both commands stay local in every other cluster.
 */
public final class StoredAgentsTag {

    public static final String TAG = "hb";
    public static final String VALUE = "1";

    private StoredAgentsTag() {}

    public static boolean isSet(Member member) {
        return PraetorTag.isSet(member) && member.tag(TAG).equals(VALUE);
    }
}
