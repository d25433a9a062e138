package dev.praetor.bench.scenario;

import static dev.praetor.bench.scenario.ClientAgents.judgeEndurance;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.bench.scenario.LoadedClient.GcPause;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientAgentsTest {

    private static List<Double> risingUntil(int end) {
        return IntStream.range(0, 90)
                .mapToObj(time -> 100.0 + Math.min(time, end) / 2.0)
                .toList();
    }

    @Test
    void enduranceFailsOnGrowthAHighPeakAFullCollectionOrAFailedRequest() {
        List<Double> level = risingUntil(30);
        List<GcPause> young = List.of(new GcPause(false, 10));

        assertThat(judgeEndurance(level, 180, young, 0).passed()).isTrue();
        assertThat(judgeEndurance(risingUntil(90), 180, young, 0).passed()).isFalse();
        assertThat(judgeEndurance(level, 300, young, 0).passed()).isFalse();
        assertThat(judgeEndurance(level, 180, List.of(new GcPause(true, 10)), 0).passed())
                .isFalse();
        assertThat(judgeEndurance(level, 180, young, 1).passed()).isFalse();
    }
}
