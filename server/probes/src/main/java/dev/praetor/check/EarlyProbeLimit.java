package dev.praetor.check;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Limits the early probes of all checks of an agent, or of all that a server runs. Thread-safe. */
public final class EarlyProbeLimit {

    /** The early probes that one check may send at once, and per second after that. */
    static final int CHECK_BURST = 20;

    static final int CHECK_RATE = 1;

    /** The same for all checks together. The first probe after a listener's change may exceed the burst by as much again. */
    static final int SHARED_BURST = 100;

    static final int SHARED_RATE = 200;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Allowance shared;
    private final RandomGenerator random;

    public EarlyProbeLimit(RandomGenerator random, long now) {
        this.shared = new Allowance(now);
        this.random = random;
    }

    synchronized long randomBelow(long bound) {
        return random.nextLong(bound);
    }

    /**
     * Admits a probe and returns 0, or returns how long it must wait. The last probe that a check may send is reserved for
     * a lost listener, so that a crash loop cannot use up the limit and keep its traffic.
     *
     * @param own the allowance of the probe's check
     */
    synchronized long takeOrDelay(Allowance own, ProbeReason reason, long now) {
        long wait = own.delay(reason == ProbeReason.LOSS ? CHECK_BURST : CHECK_BURST - 1, CHECK_RATE, now);
        if (wait > 0) {
            return wait;
        }
        if (shared.delay(reason == ProbeReason.REPEAT ? SHARED_BURST : 2 * SHARED_BURST, SHARED_RATE, now) > 0) {
            // Random, so that the waiting checks do not all return at once.
            return 1 + randomBelow(SECOND);
        }
        shared.take(SHARED_RATE, now);
        own.take(CHECK_RATE, now);
        return 0;
    }

    /** A token bucket, kept as the time at which it is full again, so that callers can use different bursts. */
    static final class Allowance {

        private long fullAt;

        Allowance(long now) {
            fullAt = now;
        }

        private long delay(int burst, int rate, long now) {
            return Math.max(0, fullAt - now - (burst - 1) * (SECOND / rate));
        }

        private void take(int rate, long now) {
            fullAt = now + Math.max(0, fullAt - now) + SECOND / rate;
        }
    }
}
