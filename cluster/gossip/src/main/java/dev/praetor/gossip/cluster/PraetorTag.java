package dev.praetor.gossip.cluster;

import dev.praetor.base.Build;
import dev.praetor.gossip.Member;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gossip tag that distinguishes Praetor agents, both servers and clients, from real Consul agents
 * (docs/internals/decisions.md#a-praetor-agent-says-so-in-gossip). Consul ignores the tag, and API responses omit it.
 */
public final class PraetorTag {

    private static final String TAG = "praetor";

    /**
     * Identifies the protocol that the agent follows: Raft for servers, and service removal for all agents. Another
     * value would denote a different kind of agent.
     */
    private static final String VALUE = "1";

    /** Holds Praetor's version and commit. Consul's {@code build} tag must keep the compatible Consul version. */
    private static final String BUILD_TAG = "praetor_build";

    private PraetorTag() {}

    /** Returns the tags with the marker added. */
    public static Map<String, String> addTo(Map<String, String> tags) {
        return addTo(tags, currentBuild());
    }

    /** Marks the tags of another agent, which runs the given build. */
    public static Map<String, String> addTo(Map<String, String> tags, String build) {
        Map<String, String> marked = new TreeMap<>(tags);
        marked.put(TAG, VALUE);
        marked.put(BUILD_TAG, build);
        return marked;
    }

    /** Returns this process's version and commit. */
    public static String currentBuild() {
        Build build = Build.current();
        return build.version() + "+" + build.commit();
    }

    /** Returns the tags as shown to clients. */
    public static Map<String, String> without(Map<String, String> tags) {
        if (!tags.containsKey(TAG)) {
            return tags;
        }
        Map<String, String> visible = new TreeMap<>(tags);
        visible.remove(TAG);
        visible.remove(BUILD_TAG);
        visible.remove(MismatchTag.TAG);
        visible.remove(CapacityTag.TAG);
        visible.remove(EnrollmentTag.TAG);
        visible.remove(EnrollmentTag.RENAMED_TAG);
        visible.remove(EstablishedTag.TAG);
        visible.remove(StoredAgentsTag.TAG);
        visible.remove(RaftClusters.TAG);
        return visible;
    }

    /** Like {@link #without}, but keeps a Praetor agent's build. */
    public static Map<String, String> withOnlyBuild(Member member) {
        Map<String, String> visible = new TreeMap<>(without(member.tags()));
        if (isSet(member)) {
            visible.put(BUILD_TAG, member.tag(BUILD_TAG));
        }
        return visible;
    }

    /** Returns a member's {@code VERSION+COMMIT}, or an empty string if it publishes none. */
    public static String buildOf(Member member) {
        return member.tag(BUILD_TAG);
    }

    public static boolean isSet(Member member) {
        return member.tag(TAG).equals(VALUE);
    }
}
