package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import org.jspecify.annotations.Nullable;

/**
 * The Raft command that moves a CA rotation forward.
 *
 * @param step the current {@linkplain ClusterTrust#step step}, or empty before the first rotation. The command is
 *     rejected at any other step
 * @param rotation the new rotation, for {@link #START}
 * @param node the confirming node, for {@link #CONFIRM}
 */
@GoStruct("CaRotationCommand")
public record CaRotationCommand(
        String op,
        String step,
        @Nullable CaRotation rotation,
        @Nullable EnrolledNode node) {
    public static final String START = "start";

    /** Records that a node has completed the current phase. */
    public static final String CONFIRM = "confirm";

    /** Starts the next phase. Has no effect while a node has not confirmed the current one. */
    public static final String ADVANCE = "advance";

    public static CaRotationCommand start(String step, CaRotation rotation) {
        return new CaRotationCommand(START, step, rotation, null);
    }

    public static CaRotationCommand confirm(String step, EnrolledNode node) {
        return new CaRotationCommand(CONFIRM, step, null, node);
    }

    public static CaRotationCommand advance(String step) {
        return new CaRotationCommand(ADVANCE, step, null, null);
    }
}
