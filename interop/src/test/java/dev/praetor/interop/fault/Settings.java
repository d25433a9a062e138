package dev.praetor.interop.fault;

import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.fault.nemesis.Nemesis;
import java.time.Duration;

/**
 * Command-line settings of the fault suite: {@code -Pfault}, {@code -Dpraetor.fault.time=MINUTES} (the total for all
 * tests), {@code -Dpraetor.seed=N} and {@code -Dpraetor.fault.kinds=REGEX}.
 */
final class Settings {

    /** The default time for fault injection. Excludes startup and history checking. */
    private static final long MINUTES = 13;

    private Settings() {}

    /** Skips the test and prints the reason, unless the reason is empty. */
    static void require(String skipReason) {
        Prerequisites.assume(skipReason.isEmpty(), skipReason);
    }

    /** Returns whether the fault's name matches {@code -Dpraetor.fault.kinds=REGEX}. All faults match by default. */
    static boolean isSelected(Nemesis nemesis) {
        return nemesis.name().matches(System.getProperty("praetor.fault.kinds", ".*"));
    }

    /** Returns a fraction of the total time. */
    static Duration time(double share) {
        double minutes = Double.parseDouble(System.getProperty("praetor.fault.time", Long.toString(MINUTES)));
        return Duration.ofMillis((long) (minutes * share * 60_000));
    }
}
