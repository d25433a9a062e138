package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Covers semantics.md 5.7. */
class ThresholdsTest {

    private static List<String> reported(Thresholds thresholds, String... results) {
        List<String> reported = new ArrayList<>();
        for (String result : results) {
            String status = thresholds.update(
                    switch (result) {
                        case "p" -> "passing";
                        case "w" -> "warning";
                        default -> "critical";
                    });
            reported.add(status == null ? "-" : status.substring(0, 1));
        }
        return reported;
    }

    private static Thresholds thresholds(int toPass, int toWarn, int toFail, boolean healthy) {
        return new Thresholds(
                Definitions.of("\"SuccessBeforePassing\":%d,\"FailuresBeforeWarning\":%d,\"FailuresBeforeCritical\":%d"
                                .formatted(toPass, toWarn, toFail))
                        .probe(),
                healthy ? toPass : 0,
                true);
    }

    @Test
    void aNewCheckNeedsAllItsSuccesses() {
        assertThat(reported(thresholds(3, 0, 0, false), "p", "w", "p")).containsExactly("-", "-", "p");
    }

    @Test
    void reportsEveryResultWithoutThresholds() {
        assertThat(reported(thresholds(0, 0, 0, true), "p", "c", "w", "c", "p"))
                .containsExactly("p", "c", "w", "c", "p");
    }

    @Test
    void reportsTheFirstResultOfACheckThatWasHealthy() {
        assertThat(reported(thresholds(5, 3, 5, true), "c")).containsExactly("c");
        assertThat(reported(thresholds(5, 3, 5, true), "p")).containsExactly("p");
        assertThat(reported(thresholds(5, 3, 5, true), "w")).containsExactly("w");
    }

    @Test
    void failuresWarnBeforeTheyAreCritical() {
        assertThat(reported(thresholds(0, 2, 4, true), "p", "c", "c", "c", "c", "c"))
                .containsExactly("p", "-", "w", "w", "c", "c");
    }

    @Test
    void skipsWarningWithoutAWarningThreshold() {
        assertThat(reported(thresholds(0, 0, 3, true), "p", "c", "c", "c")).containsExactly("p", "-", "-", "c");
    }

    @Test
    void aWarningCountsAsSuccessAndResetsFailures() {
        assertThat(reported(thresholds(0, 0, 2, true), "p", "c", "w", "c", "c"))
                .containsExactly("p", "-", "w", "-", "c");
    }

    @Test
    void successesMustBeConsecutive() {
        assertThat(reported(thresholds(3, 0, 0, true), "c", "p", "p", "c", "p", "p", "p"))
                .containsExactly("c", "-", "-", "c", "-", "-", "p");
    }
}
