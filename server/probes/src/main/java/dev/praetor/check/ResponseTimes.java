package dev.praetor.check;

import java.time.Duration;

/**
 * The durations of one check's successful regular probes, in nanoseconds.
 *
 * @param fastest 0 if no probe has succeeded. At most a second counts, in case the only success stalled
 */
public record ResponseTimes(long fastest, long average) {

    static final ResponseTimes UNKNOWN = new ResponseTimes(0, 0);

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int OVERDUE_FACTOR = 4;

    /** One pause hardly changes the average, whereas a program that has become slow is soon left alone. */
    private static final int AVERAGED_PROBES = 8;

    ResponseTimes with(long duration) {
        long positive = Math.max(1, duration);
        return new ResponseTimes(
                Math.min(isKnown() ? fastest : SECOND, positive),
                isKnown() ? average + (positive - average) / AVERAGED_PROBES : positive);
    }

    boolean isKnown() {
        return average > 0;
    }

    /** Returns the time after which a probe is overdue. */
    long patience() {
        return Math.max(SECOND, OVERDUE_FACTOR * average);
    }
}
