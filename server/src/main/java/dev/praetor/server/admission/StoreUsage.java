package dev.praetor.server.admission;

import dev.praetor.model.doctor.Finding;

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
    public Finding finding() {
        String message = "The state " + describe();
        String fix = "Delete data, or " + raiseHeap();
        if (percent() >= FULL_PERCENT) {
            return Finding.fail("store", message + "; writes that exceed it are rejected", fix);
        }
        return isHigh() ? Finding.warn("store", message, fix) : Finding.ok("store", message);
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
