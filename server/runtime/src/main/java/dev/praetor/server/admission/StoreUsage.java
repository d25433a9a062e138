package dev.praetor.server.admission;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;

/**
 * The estimated memory of the replicated state, and its limit.
 *
 * @param quota the size in bytes beyond which client writes may not grow the state
 * @param server the name of the server whose heap sets the quota
 */
public record StoreUsage(long bytes, long quota, String server) {

    private static final int WARNING_PERCENT = 75;
    private static final int FULL_PERCENT = 98;

    public boolean isHigh() {
        return percent() >= WARNING_PERCENT;
    }

    /** Returns the result of the {@code doctor} check. */
    public Observation observe() {
        String message = "The state " + describe();
        if (percent() >= FULL_PERCENT) {
            return Problem.STORE_FULL.observed(message + "; writes that exceed it are rejected", server);
        }
        return isHigh() ? Problem.STORE_FILLING.observed(message, server) : Observation.ok("store", message);
    }

    /** Returns the error for something that does not fit, such as {@code "this write"}. */
    String error(String subject) {
        return "State store quota exceeded: there is no room for " + subject + "; the state " + describe()
                + "; delete data, or " + raiseHeap();
    }

    private long percent() {
        return bytes * 100 / quota;
    }

    private String describe() {
        return "uses " + percent() + "% of its quota of " + (quota >> 20) + " MiB";
    }

    private String raiseHeap() {
        return "raise the heap of server " + server + " with PRAETOR_JAVA_OPTIONS=-Xmx...";
    }
}
