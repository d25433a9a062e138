package dev.praetor.migration.plan;

/**
 * An operator's request to move the datacenter.
 *
 * @param back whether it moves to Consul
 */
public record Order(boolean back, long maxPauseMs, boolean dryRun, boolean force) {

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
