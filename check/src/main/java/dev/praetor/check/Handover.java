package dev.praetor.check;

/**
 * What a check has learned about its target, for the check that replaces it. Some programs register again every few
 * seconds, which must neither restart a warm-up nor hide a crash.
 *
 * @param successes the consecutive successes that count toward the threshold
 * @param keepsListening whether a probe is known to have left the listener open
 */
public record Handover(int successes, boolean keepsListening) {

    public static final Handover NONE = new Handover(0, false);

    /** For a check that was healthy before its agent restarted. */
    public static final Handover WARMED_UP = new Handover(Integer.MAX_VALUE, false);
}
