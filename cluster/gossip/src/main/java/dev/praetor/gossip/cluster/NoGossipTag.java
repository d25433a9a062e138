package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import java.util.Map;
import java.util.TreeMap;

/** Marks a member that is a client agent without gossip. No pool carries this tag, but {@code members} shows it. */
public final class NoGossipTag {

    private static final String TAG = "gossip";
    private static final String VALUE = "false";

    private NoGossipTag() {}

    public static Map<String, String> addTo(Map<String, String> tags) {
        Map<String, String> marked = new TreeMap<>(tags);
        marked.put(TAG, VALUE);
        return marked;
    }

    public static boolean isSet(Member member) {
        return member.tag(TAG).equals(VALUE);
    }
}
