package dev.praetor.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RunsTest {

    @Test
    void reportsMediansButTotalsOfCounts() {
        Runs runs = new Runs();
        runs.add(List.of(new Measurement("p99", "ms", 90, 0.7), new Measurement("failed", "", 0)));
        runs.add(List.of(new Measurement("p99", "ms", 10, 0.7), new Measurement("failed", "", 4)));
        runs.add(List.of(new Measurement("p99", "ms", 12, 0.7), new Measurement("failed", "", 0)));

        assertThat(runs.summary())
                .containsExactly(new Measurement("p99", "ms", 12, 0.7), new Measurement("failed", "", 4));
    }

    @Test
    void skipsValuesThatARunLacks() {
        Runs runs = new Runs();
        runs.add(List.of(new Measurement("fill", "s", 10), new Measurement("pause", "ms", Double.NaN)));
        runs.add(List.of());
        runs.add(List.of(new Measurement("fill", "s", 20), new Measurement("pause", "ms", 7)));

        assertThat(runs.summary()).containsExactly(new Measurement("fill", "s", 15), new Measurement("pause", "ms", 7));
    }
}
