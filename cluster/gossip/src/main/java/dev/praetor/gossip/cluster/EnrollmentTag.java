package dev.praetor.gossip.cluster;

import dev.praetor.gossip.Member;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gossip tag with which an agent from {@code init} or {@code join} names its enrollment, so that the leader can keep
 * a revoked node out of the catalog. It proves nothing, because any holder of the gossip key can set or omit it.
 *
 * @param id the enrollment ID in the agent's certificate
 * @param renamed whether the agent runs under another name than its certificate has
 */
public record EnrollmentTag(String id, boolean renamed) {

    /** For an agent that was set up manually. */
    public static final EnrollmentTag NONE = new EnrollmentTag("", false);

    /** Replaces {@link #TAG} on a renamed agent, which would count as revoked because its name is not enrolled. */
    static final String RENAMED_TAG = "praetor_cert";

    static final String TAG = "praetor_join";

    /** All of a member's tags must fit in 512 bytes, so the tag holds only the start of the enrollment ID. */
    private static final int LENGTH = 8;

    /** Returns the tags with the enrollment added. */
    public Map<String, String> addTo(Map<String, String> tags) {
        Map<String, String> marked = new TreeMap<>(tags);
        if (!id.isEmpty()) {
            marked.put(renamed ? RENAMED_TAG : TAG, id.substring(0, Math.min(LENGTH, id.length())));
        }
        return marked;
    }

    /** Returns the start of a member's enrollment ID, or an empty string if it publishes none. */
    public static String idPrefix(Member member) {
        return member.tag(TAG).isEmpty() ? member.tag(RENAMED_TAG) : member.tag(TAG);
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
