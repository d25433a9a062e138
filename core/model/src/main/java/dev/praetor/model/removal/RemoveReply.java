package dev.praetor.model.removal;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonSkip;

/**
 * The result of a {@link RemoveRequest}.
 *
 * @param by the method used: {@link #CATALOG}, {@link #AGENT} or {@link #FORCE_LEAVE}; empty if nothing was removed
 * @param note an additional sentence for the caller, or empty
 * @param refusal why nothing was removed and what to do instead; empty on success
 * @param unknown whether the target does not exist
 */
@GoStruct("RemoveReply")
public record RemoveReply(
        boolean removed,
        String by,
        String note,
        @JsonSkip String refusal,
        @JsonSkip boolean unknown) {

    /** The catalog entry was removed. */
    public static final String CATALOG = "catalog";

    /** The catalog entry was removed, and the agent will deregister the service. */
    public static final String AGENT = "agent";

    /** The node was removed from the catalog and marked as left. */
    public static final String FORCE_LEAVE = "force-leave";

    public static RemoveReply removed(String by, String note) {
        return new RemoveReply(true, by, note, "", false);
    }

    public static RemoveReply refused(String reason) {
        return new RemoveReply(false, "", "", reason, false);
    }

    public static RemoveReply unknown(String reason) {
        return new RemoveReply(false, "", "", reason, true);
    }
}
