package dev.praetor.migration.plan;

/**
 * An operator's request to move the datacenter: {@code praetor migrate run} or {@code back}, with its flags.
 *
 * @param back whether it moves to Consul
 * @param maxPauseMs how long requests may be held before the attempt is abandoned. It no longer applies in
 *     {@code sealing} or {@code unsealing}, which cannot be abandoned
 * @param dryRun whether to stop after the rehearsal, a timed copy of the state while writes continue
 * @param force whether to continue although the rehearsal was too slow
 */
public record MoveRequest(boolean back, long maxPauseMs, boolean dryRun, boolean force) {

    /** Returns whether a copy of this duration leaves enough of the pause for the other steps. */
    boolean allows(long copyMs) {
        return force || copyMs * 3 <= maxPauseMs * 2;
    }

    String tooSlow(long copyMs) {
        return "the rehearsed copy took " + copyMs + " ms, over two thirds of -max-pause (" + maxPauseMs
                + " ms); raise -max-pause or pass -force";
    }

    String exceeded() {
        return "the pause exceeded -max-pause (" + maxPauseMs + " ms)";
    }
}
