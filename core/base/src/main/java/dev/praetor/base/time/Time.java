package dev.praetor.base.time;

/**
 * A clock and its timers.
 *
 * @param timers follow the clock; the receiver of this record closes them
 */
public record Time(Clock clock, OwnedTimers timers) {

    /** Returns the system clock with a new timer thread. */
    public static Time system() {
        return new Time(Clock.SYSTEM, new SleepingTimers("timers"));
    }
}
