package dev.praetor.model.maintenance;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonSkip;

/**
 * The result of a {@link MaintenanceRequest}.
 *
 * @param by where the mode is kept: {@link #AGENT}, or {@link #CATALOG} for a node without an agent
 * @param note a warning for the caller, or empty
 * @param refusal why nothing was changed and what to do instead; empty on success
 * @param missing whether the target does not exist
 */
@GoStruct("MaintenanceReply")
public record MaintenanceReply(
        String by,
        String note,
        @JsonSkip String refusal,
        @JsonSkip boolean missing) {

    public static final String AGENT = "agent";
    public static final String CATALOG = "catalog";

    public static MaintenanceReply changed(String by, String note) {
        return new MaintenanceReply(by, note, "", false);
    }

    public static MaintenanceReply refused(String reason) {
        return new MaintenanceReply("", "", reason, false);
    }

    public static MaintenanceReply notFound(String reason) {
        return new MaintenanceReply("", "", reason, true);
    }
}
