package dev.praetor.server.members;

import dev.praetor.gossip.Member;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gossip tag that distinguishes Praetor agents, both servers and clients, from real Consul agents
 * (docs/decisions.md, "A Praetor agent says so in gossip"). Consul ignores the tag, and API responses omit it.
 */
public final class PraetorTag {

    private static final String TAG = "praetor";

    /**
     * Identifies the protocol that the agent follows: Raft for servers, and service removal for all agents. Another
     * value would denote a different kind of agent.
     */
    private static final String VALUE = "1";

    private PraetorTag() {}

    /** Returns the tags with the marker added. */
    public static Map<String, String> addTo(Map<String, String> tags) {
        Map<String, String> marked = new TreeMap<>(tags);
        marked.put(TAG, VALUE);
        return marked;
    }

    /** Returns the tags as shown to clients. */
    public static Map<String, String> without(Map<String, String> tags) {
        if (!tags.containsKey(TAG)) {
            return tags;
        }
        Map<String, String> visible = new TreeMap<>(tags);
        visible.remove(TAG);
        visible.remove(CapacityTag.TAG);
        visible.remove(RaftClusters.TAG);
        return visible;
    }

    public static boolean isSet(Member member) {
        return member.tag(TAG).equals(VALUE);
    }
}
