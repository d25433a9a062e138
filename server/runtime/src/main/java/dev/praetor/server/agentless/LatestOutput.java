package dev.praetor.server.agentless;

/**
 * The last output of a tracked check. It is either the string in the check's catalog row, which the quota counts, or a
 * copy that the {@link OutputMemory} counts. Guarded by the {@link CheckTracker}'s lock.
 */
final class LatestOutput {

    private final OutputMemory memory;
    private String text = "";
    private boolean counted;

    LatestOutput(OutputMemory memory) {
        this.memory = memory;
    }

    String text() {
        return text;
    }

    /** Stores a reported output, or as much of it as fits. */
    void set(String output, boolean statusChanged) {
        if (!output.equals(text)) {
            release();
            text = statusChanged ? memory.hold(output) : memory.holdRoutine(output);
            counted = true;
        }
    }

    /** Takes over the output of the catalog row. */
    void share(String stored) {
        release();
        text = stored;
    }

    /** Follows a write to the catalog row, which either has this output now or no longer shares it. */
    void rowChanged(String stored) {
        if (stored.equals(text)) {
            share(stored);
        } else if (!counted) {
            text = memory.holdRoutine(text);
            counted = true;
        }
    }

    void release() {
        if (counted) {
            memory.release(text);
            counted = false;
        }
    }
}
