package dev.praetor.check;

/**
 * What a check has learned about its target, for the check that replaces it. Some programs register again every few
 * seconds, which must neither restart a warm-up nor hide a crash or a hang.
 *
 * @param successes the consecutive successes that count toward the threshold
 * @param keepsListening whether a probe is known to have left the listener open
 * @param overdue whether the last regular probe was overdue, and nothing has succeeded since
 * @param isRepeat whether the same target was registered before, while this agent was running
 */
public record Handover(int successes, boolean keepsListening, ResponseTimes times, boolean overdue, boolean isRepeat) {

    public static final Handover NONE = new Handover(0, false, ResponseTimes.UNKNOWN, false, false);

    /** For a check that was healthy before its agent restarted. */
    public static final Handover WARMED_UP =
            new Handover(Integer.MAX_VALUE, false, ResponseTimes.UNKNOWN, false, false);
}
