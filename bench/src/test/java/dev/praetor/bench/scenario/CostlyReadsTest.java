package dev.praetor.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CostlyReadsTest {

    @Test
    void generatesAlternationOfWords() {
        assertThat(CostlyReads.words(5_000)).hasSize(4_999).matches("([a-z]{9}\\|)+[a-z]{9}");
    }
}
