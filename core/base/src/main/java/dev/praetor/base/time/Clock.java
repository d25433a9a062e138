package dev.praetor.base.time;

/** A source of time. Pure code takes times as arguments; all other code takes a clock. */
public interface Clock {

    /** Wall clock, milliseconds since 1970. May jump. */
    long wallMillis();

    /** Monotonic time in nanoseconds from an arbitrary origin; compare by subtraction. */
    long nanoTime();

    /**
     * Returns a counter of the milliseconds for which the machine was suspended, which the monotonic time omits. It is
     * constant where that is unknown. Much slower than the other methods.
     */
    default long suspendedMillis() {
        return 0;
    }

    Clock SYSTEM = new Clock() {
        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public long suspendedMillis() {
            return Uptime.suspendedMillis();
        }
    };
}
