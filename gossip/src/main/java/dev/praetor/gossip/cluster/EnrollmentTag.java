package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gossip tag with which an agent from {@code init} or {@code join} names its enrollment, so that the leader can keep
 * a revoked node out of the catalog. It proves nothing, because any holder of the gossip key can set or omit it.
 */
public final class EnrollmentTag {

    static final String TAG = "praetor_join";

    /** All of a member's tags must fit in 512 bytes, so the tag holds only the start of the enrollment ID. */
    private static final int LENGTH = 8;

    private EnrollmentTag() {}

    /** Returns the tags with the enrollment added. Its ID is empty if the agent was set up manually. */
    public static Map<String, String> addTo(Map<String, String> tags, String enrollmentId) {
        Map<String, String> marked = new TreeMap<>(tags);
        if (!enrollmentId.isEmpty()) {
            marked.put(TAG, enrollmentId.substring(0, Math.min(LENGTH, enrollmentId.length())));
        }
        return marked;
    }

    /**
     * Returns whether a member names an enrollment other than this one.
     *
     * @param enrollmentId empty if the member's name is not enrolled
     */
    public static boolean namesAnother(Member member, String enrollmentId) {
        return !enrollmentId.startsWith(member.tag(TAG));
    }
}
