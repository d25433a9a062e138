package dev.praetor.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.bench.report.Measurement;
import org.junit.jupiter.api.Test;

class CostTableTest {

    private static final CostTable TABLE = new CostTable("list", 5, 50, "keys");

    @Test
    void reportsGrowthFactor() {
        Cost small = new Cost(2_000, 1, 0, 200);
        Cost large = new Cost(30_000, 4, 0, 404);

        assertThat(TABLE.times(small, large))
                .containsExactly(
                        new Measurement("list: time, 5 keys", "us", 2),
                        new Measurement("list: time, 50 keys", "us", 30),
                        new Measurement("list: time, growth", "x", 15),
                        new Measurement("list: CPU, 5 keys", "us", 1),
                        new Measurement("list: CPU, 50 keys", "us", 4),
                        new Measurement("list: CPU, growth", "x", 4));
    }

    @Test
    void omitsGrowthForRejectedRequest() {
        Cost response = new Cost(2_000, 1, 3e6, 200);
        Cost rejection = new Cost(1_000, 1, 0, 413);

        assertThat(TABLE.times(response, rejection))
                .contains(
                        new Measurement("list: time, 50 keys", "us", 1).rejected(413),
                        new Measurement("list: time, growth", "x", Double.NaN));
        assertThat(TABLE.memory(response, rejection))
                .containsExactly(
                        new Measurement("list: memory, 5 keys", "MB", 3),
                        new Measurement("list: memory, 50 keys", "MB", 0).rejected(413));
    }
}
