package dev.praetor.agent.sync;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Computes the delays between syncs (semantics.md 6.1 and 6.3). Pure apart from the given random generator. */
final class SyncPace {

    private static final int UNSCALED_NODES = 128;
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration MAX_SERVER_UP_JITTER = Duration.ofSeconds(3);
    private static final Duration JITTER_PER_NODE = Duration.ofMillis(10);

    private SyncPace() {}

    /** Returns the jitter multiplier: 1 for up to 128 nodes, plus 1 for each doubling. */
    static int scale(int nodes) {
        if (nodes <= UNSCALED_NODES) {
            return 1;
        }
        return (int) (Math.ceil(log2(nodes) - log2(UNSCALED_NODES)) + 1);
    }

    private static double log2(int number) {
        return Math.log(number) / Math.log(2);
    }

    static Duration fullSyncDelay(SyncSettings settings, int nodes, RandomGenerator random) {
        return settings.interval().plus(jitter(settings.interval().multipliedBy(scale(nodes)), random));
    }

    /** A first failure is often transient: members have not yet heard of this agent, or a server is stopping. */
    static Duration firstRetryDelay(int nodes, RandomGenerator random) {
        return FIRST_RETRY.plus(serverUpDelay(nodes, random));
    }

    static Duration retryDelay(SyncSettings settings, RandomGenerator random) {
        return settings.retry().plus(jitter(settings.retry(), random));
    }

    /**
     * Returns the jitter after a server becomes available: up to 10 ms per node, to avoid a thundering herd, and capped
     * at 3 s times {@link #scale}.
     */
    static Duration serverUpDelay(int nodes, RandomGenerator random) {
        Duration max = MAX_SERVER_UP_JITTER.multipliedBy(scale(nodes));
        Duration spread = JITTER_PER_NODE.multipliedBy(nodes);
        return jitter(spread.compareTo(max) < 0 ? spread : max, random);
    }

    /** Returns 0.5 to 1.5 times the interval. */
    static Duration outputDelay(SyncSettings settings, RandomGenerator random) {
        Duration interval = settings.checkUpdateInterval();
        return interval.dividedBy(2).plus(jitter(interval, random));
    }

    private static Duration jitter(Duration bound, RandomGenerator random) {
        return bound.isPositive() ? Duration.ofNanos(random.nextLong(bound.toNanos())) : Duration.ZERO;
    }
}
