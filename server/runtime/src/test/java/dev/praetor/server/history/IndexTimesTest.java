package dev.praetor.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IndexTimesTest {

    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long START = 1_700_000_000_000L;

    /** The maximum error at a given age. Compaction is periodic, so some entries are more precise. */
    private static long step(long age) {
        if (age <= HOUR) {
            return Duration.ofSeconds(1).toMillis();
        }
        return Duration.ofMinutes(age <= DAY ? 1 : 15).toMillis();
    }

    @Test
    void newerTimesAreMorePrecise() {
        Random random = new Random(Seed.VALUE);
        IndexTimes times = new IndexTimes();
        TreeMap<Long, Long> actualTimes = new TreeMap<>();
        long now = START;
        long index = 10;
        while (now < START + 40 * DAY) {
            // Mix busy and quiet periods; gaps without commits must not cause wrong times.
            now += random.nextInt(5) == 0 ? random.nextLong(HOUR) : random.nextLong(2_000);
            index += 1 + random.nextInt(3);
            times.reached(index, now, true);
            actualTimes.put(index, now);
        }
        assertThat(times.moments()).hasSizeLessThan(10_000);
        int exact = 0;
        for (Map.Entry<Long, Long> each : actualTimes.entrySet()) {
            Moment instant = Objects.requireNonNull(times.of(each.getKey()));
            long age = now - each.getValue();
            assertThat(instant.millis()).isGreaterThanOrEqualTo(each.getValue());
            if (instant.exact()) {
                assertThat(instant.millis() - each.getValue()).isLessThan(step(age));
                exact++;
            } else {
                assertThat(age).isGreaterThan(29 * DAY);
            }
        }
        assertThat(exact).isPositive();
        assertThat(times.of(index + 1)).isNull();
    }

    @Test
    void reportsUpperBoundForEarlierIndexes() {
        IndexTimes times = new IndexTimes();
        times.reached(100, START, true);
        assertThat(times.of(99)).isEqualTo(new Moment(99, START, false));
        assertThat(times.of(100)).isEqualTo(new Moment(100, START, true));
        times.reached(200, START + HOUR, false);
        times.reached(201, START + HOUR, true);
        assertThat(times.of(150)).isEqualTo(new Moment(200, START + HOUR, false));
        times.reached(150, START + 2 * HOUR, true);
        assertThat(times.of(150)).isEqualTo(new Moment(200, START + HOUR, false));
    }

    @Test
    void staysBoundedWhenClockJumps() {
        Random random = new Random(Seed.VALUE);
        IndexTimes times = new IndexTimes();
        for (int index = 1; index < 200_000; index++) {
            times.reached(index, START + random.nextLong(100 * DAY), random.nextBoolean());
        }
        assertThat(times.moments()).hasSizeLessThan(20_000);
    }
}
