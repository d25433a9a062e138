package dev.praetor.mesh.leaf;

import dev.praetor.base.time.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** Decides when to request a certificate (semantics.md 12.4). Pure. */
final class RenewalSchedule {

    /** The window over which an agent spreads its requests after a root rotation. */
    static final Duration ROTATION_WINDOW = Duration.ofSeconds(30);

    /** Prevents a busy loop if a wrong clock makes every new certificate look old. */
    static final Duration MIN_DELAY = Duration.ofSeconds(10);

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(FIRST_RETRY, Duration.ofMinutes(1));
    private static final int MAX_WINDOWS = 10;

    /** The share of its lifetime by which every certificate is due. */
    private static final double LATEST = 0.9;

    private RenewalSchedule() {}

    /** Returns the delay until a random point between 60% and 90% of a certificate's lifetime. */
    static Duration renewal(Instant validAfter, Instant validBefore, Instant now, RandomGenerator random) {
        long lifetime = Duration.between(validAfter, validBefore).toMillis();
        Instant due = validAfter.plusMillis((long) (lifetime * random.nextDouble(0.6, LATEST)));
        Duration delay = Duration.between(now, due);
        return delay.compareTo(MIN_DELAY) < 0 ? MIN_DELAY : delay;
    }

    /** Returns whether a certificate is so close to expiry that it should have been renewed by now. */
    static boolean isOverdue(Instant validAfter, Instant validBefore, Instant now) {
        return Duration.between(validAfter, now).toMillis()
                > Duration.between(validAfter, validBefore).toMillis() * LATEST;
    }

    static Duration afterRotation(RandomGenerator random) {
        return Duration.ofMillis(random.nextLong(ROTATION_WINDOW.toMillis()));
    }

    /** Returns a random point in a window that widens with each rejection, so that competing agents spread out. */
    static Duration afterRateLimit(int failures, RandomGenerator random) {
        return FIRST_RETRY.plusMillis(random.nextLong(ROTATION_WINDOW.toMillis() * Math.min(failures, MAX_WINDOWS)));
    }

    /** Returns an exponential backoff with up to 50% jitter. */
    static Duration afterError(int failures, RandomGenerator random) {
        return BACKOFF.jittered(failures, random);
    }
}
