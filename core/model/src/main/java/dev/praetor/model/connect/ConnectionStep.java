package dev.praetor.model.connect;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/**
 * One link in a {@link ConnectionExplanation}.
 *
 * @param status one of this record's constants
 */
@GoStruct("ConnectionStep")
public record ConnectionStep(
        String name,
        String status,
        String detail,
        @OmitEmpty String fix) {

    public static final String OK = "ok";

    /** Traffic flows, but not all of it, or not for long. */
    public static final String WARNING = "warning";

    public static final String BROKEN = "broken";

    /** The link could not be checked with this token or from this agent. */
    public static final String UNKNOWN = "unknown";
}
