package dev.praetor.interop.fault.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class JobOverlapsTest {

    @Test
    void acceptsJobsThatFollowEachOther() {
        assertThat(JobOverlaps.in(List.of("a", "a", "b", "c", "c"))).isEmpty();
    }

    @Test
    void reportsAJobThatOutlastsTheStartOfAnother() {
        assertThat(JobOverlaps.in(List.of("a", "b", "a", "b", "a", "c")))
                .containsExactly("JOBS OVERLAP: a still ran after b had started");
    }
}
