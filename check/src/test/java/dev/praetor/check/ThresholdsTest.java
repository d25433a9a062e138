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

    @Test
    void reportsEveryResultWithoutThresholds() {
        assertThat(reported(new Thresholds(0, 0, 0), "p", "c", "w", "c", "p")).containsExactly("p", "c", "w", "c", "p");
    }

    @Test
    void alwaysReportsTheFirstResult() {
        assertThat(reported(new Thresholds(5, 3, 5), "c")).containsExactly("c");
        assertThat(reported(new Thresholds(5, 3, 5), "p")).containsExactly("p");
        assertThat(reported(new Thresholds(5, 3, 5), "w")).containsExactly("w");
    }

    @Test
    void failuresWarnBeforeTheyAreCritical() {
        assertThat(reported(new Thresholds(0, 2, 4), "p", "c", "c", "c", "c", "c"))
                .containsExactly("p", "-", "w", "w", "c", "c");
    }

    @Test
    void skipsWarningWithoutAWarningThreshold() {
        assertThat(reported(new Thresholds(0, 0, 3), "p", "c", "c", "c")).containsExactly("p", "-", "-", "c");
    }

    @Test
    void aWarningCountsAsSuccessAndResetsFailures() {
        assertThat(reported(new Thresholds(0, 0, 2), "p", "c", "w", "c", "c")).containsExactly("p", "-", "w", "-", "c");
    }

    @Test
    void successesMustBeConsecutive() {
        assertThat(reported(new Thresholds(3, 0, 0), "c", "p", "p", "c", "p", "p", "p"))
                .containsExactly("c", "-", "-", "c", "-", "-", "p");
    }
}
