package dev.praetor.gossip.serf;

import dev.praetor.model.wire.Unsigned;

/** A monotonic Lamport clock (wire-gossip.md 7.1). Advanced on the pool's thread and readable from any thread. */
final class LamportClock {

    private volatile long time = 1;

    @Unsigned
    long time() {
        return time;
    }

    @Unsigned
    long getAndIncrement() {
        long now = time;
        witness(now);
        return now;
    }

    /** Advances the clock past an observed time. Ignores the maximum value, which would wrap the clock around. */
    void witness(@Unsigned long seen) {
        if (seen != -1L && Long.compareUnsigned(seen, time) >= 0) {
            time = seen + 1;
        }
    }

    /** Catches up with another clock, given that clock's next time. */
    void witnessClock(@Unsigned long other) {
        if (other != 0) {
            witness(other - 1);
        }
    }

    /** Compares two times as unsigned numbers. */
    static boolean isBefore(@Unsigned long time, @Unsigned long other) {
        return Long.compareUnsigned(time, other) < 0;
    }
}
