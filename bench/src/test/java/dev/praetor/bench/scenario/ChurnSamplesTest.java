package dev.praetor.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.bench.scenario.ChurnSamples.Sample;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChurnSamplesTest {

    private static boolean passes(IntFunction<Sample> series) {
        return ChurnSamples.judge(
                        "server-0", IntStream.range(0, 90).mapToObj(series).toList())
                .passed();
    }

    @Test
    void aLeakOfAnyOneResourceFails() {
        assertThat(passes(_ -> new Sample(40, 90, 30, 100, 20))).isTrue();
        assertThat(passes(time -> new Sample(40 + time / 20.0, 90, 30, 100, 20)))
                .isFalse();
        assertThat(passes(time -> new Sample(40, 90 + time / 5.0, 30, 100, 20))).isFalse();
        assertThat(passes(time -> new Sample(40, 90, 30 + time / 10, 100, 20))).isFalse();
        assertThat(passes(time -> new Sample(40, 90, 30, 100 + time / 5, 20))).isFalse();
        assertThat(passes(time -> new Sample(40, 90, 30, 100, 20 + time / 10.0)))
                .isFalse();
    }
}
