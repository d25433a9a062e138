package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;
import java.util.List;

/**
 * The effect that a recovery from lost quorum would have.
 *
 * @param survivors the first becomes the only voter
 */
@GoStruct("RecoveryPlan")
public record RecoveryPlan(List<Survivor> survivors, List<LostServer> lost) {
    /** Starts the message of every error that HTTP reports as a conflict. */
    public static final String CONFLICT = "Cannot recover: ";
}
