package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ViewPolicyTest {

    private static final long SECOND = 1_000_000_000L;

    /** Simulates an hour of random reads and events on a service of 20 instances. Returns the share of local reads. */
    private static double localShare(double readsPerSecond, double eventsPerSecond) {
        Random random = new Random(Seed.VALUE);
        ViewPolicy policy = new ViewPolicy(0);
        boolean open = false;
        long served = 0;
        long events = 0;
        double local = 0;
        double total = 0;
        for (long tick = 1; tick <= 360_000; tick++) {
            long now = tick * SECOND / 100;
            if (random.nextDouble() < readsPerSecond / 100) {
                total++;
                local += open ? 1 : 0;
                served += open ? 1 : 0;
                open = open || policy.opensAfterRead(now);
            }
            events += open && random.nextDouble() < eventsPerSecond / 100 ? 1 : 0;
            if (open && tick % 1000 == 0) {
                open = policy.keeps(served, events, 20, now);
                served = 0;
                events = 0;
                if (!open) {
                    policy.closed(now);
                }
            }
        }
        return local / total;
    }

    @Test
    void keepsAViewWhileReadsSaveMoreThanEventsCost() {
        assertThat(localShare(0.1, 0.01)).isGreaterThan(0.85);
        assertThat(localShare(5, 10)).isGreaterThan(0.99);
        assertThat(localShare(1, 50)).isLessThan(0.05);
    }

    @Test
    void aServiceThatIsReadOnceAMinuteGetsNoView() {
        ViewPolicy policy = new ViewPolicy(0);
        for (int minute = 0; minute < 100; minute++) {
            assertThat(policy.opensAfterRead(minute * SECOND * 60)).isFalse();
        }
    }

    @Test
    void anIdleViewClosesAndOpensAgainOnlyAfterAPause() {
        ViewPolicy policy = new ViewPolicy(0);
        assertThat(IntStream.range(0, 5).mapToObj(_ -> policy.opensAfterRead(0)))
                .containsExactly(false, false, false, true, false);

        assertThat(policy.keeps(0, 0, 1, 170 * SECOND)).isTrue();
        assertThat(policy.keeps(0, 0, 1, 190 * SECOND)).isFalse();
        policy.closed(190 * SECOND);
        assertThat(IntStream.range(0, 9).mapToObj(_ -> policy.opensAfterRead(195 * SECOND)))
                .containsOnly(false);
        assertThat(policy.opensAfterRead(200 * SECOND)).isTrue();
    }
}
