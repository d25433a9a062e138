package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a {@link LargePool}. The properties {@code praetor.pool.members} and {@code praetor.pool.seed} select a larger run
 * than the default.
 */
@Tag("slow")
class LargePoolTest {
    private static final int MEMBERS = Integer.getInteger("praetor.pool.members", 200);
    private static final long SEED = Long.getLong("praetor.pool.seed", 1);

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void convergesWithoutFalseFailuresAfterATenthRestarts() {
        LargePool pool = new LargePool(MEMBERS, SEED);
        pool.populate();
        long started = cpuMicros();

        LargePool.Result result = pool.restartATenth(elapsed -> report(elapsed, cpuMicros() - started));

        System.out.printf(
                "%d members, seed %d: %s, %d us of CPU per member%n",
                MEMBERS, SEED, result, (cpuMicros() - started) / MEMBERS);
        assertThat(result.falseFailures()).isZero();
        assertThat(result.detected()).isPositive();
    }

    private static void report(Duration elapsed, long cpuMicros) {
        if (elapsed.toSeconds() % 10 == 0) {
            System.out.printf("after %d s: %d us of CPU per member%n", elapsed.toSeconds(), cpuMicros / MEMBERS);
        }
    }

    private static long cpuMicros() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1000;
    }
}
