package dev.praetor.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrendTest {

    private static final int SAMPLES = 130;
    private static final double TOLERANCE = 2;

    private static Trend trend(IntToDoubleFunction series) {
        return Trend.of(IntStream.range(0, SAMPLES).mapToDouble(series).boxed().toList(), TOLERANCE);
    }

    @Test
    void flatAndFallingSeriesAreLevel() {
        assertThat(trend(_ -> 50)).isEqualTo(new Trend(0, 0, true));
        assertThat(trend(time -> 500 - time).isLevel()).isTrue();
    }

    @Test
    void noiseIsLevelAndDoesNotHideALeak() {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            assertThat(trend(_ -> 50 + random.nextDouble(6)).isLevel())
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(trend(time -> 50 + random.nextDouble(6) + 0.08 * time).isLevel())
                    .as("seed %d", seed)
                    .isFalse();
        }
    }

    @Test
    void aSawToothIsLevelInEveryPhaseAndDoesNotHideALeak() {
        for (double period : List.of(7.3, 10.05, 21.7, 40.0)) {
            for (int phase = 0; phase < period; phase++) {
                int shift = phase;
                IntToDoubleFunction saw = time -> 50 + 30 * ((time + shift) % period) / period;
                assertThat(trend(saw).isLevel())
                        .as("period %s, phase %d", period, phase)
                        .isTrue();
                assertThat(trend(time -> saw.applyAsDouble(time) + 0.12 * time).isLevel())
                        .as("period %s, phase %d", period, phase)
                        .isFalse();
            }
        }
    }

    @Test
    void aSlowLeakCountsOnceItExceedsTheTolerance() {
        assertThat(trend(time -> 500 + 0.02 * time).isLevel()).isTrue();
        assertThat(trend(time -> 500 + 0.025 * time).isLevel()).isFalse();
    }

    @Test
    void aFewSpikesAreLevelAndDoNotHideALeak() {
        assertThat(trend(time -> time >= SAMPLES - 3 ? 500 : 50).isLevel()).isTrue();
        assertThat(trend(time -> time < 3 ? 500 : 50 + 0.05 * time).isLevel()).isFalse();
    }

    @Test
    void growthThatLeavesTheFloorAloneIsNotLevel() {
        assertThat(trend(time -> 50 + Math.max(0, time - 110)).isLevel()).isFalse();
        assertThat(trend(time -> 50 + (time % 10) * time / 20.0).isLevel()).isFalse();
    }

    @Test
    void rejectsTooFewOrMissingSamples() {
        assertThatIllegalArgumentException().isThrownBy(() -> Trend.of(List.of(1.0, 1.0, 1.0), TOLERANCE));
        assertThatIllegalArgumentException().isThrownBy(() -> trend(time -> time == 60 ? Double.NaN : 50));
    }
}
