package dev.praetor.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LiveHeapTest {

    private static final String HEADER = "heap profile: 12: 3400 [56: 78000] @ heap/1048576\n";

    @Test
    void prefersTheExactTotalOfGoToItsSamples() {
        assertThat(LiveHeap.parse(HEADER + "\n# runtime.MemStats\n# Alloc = 1\n# HeapAlloc = 9000000\n# HeapSys = 2\n"))
                .isEqualTo(9_000_000);
    }

    @Test
    void fallsBackToTheHeader() {
        assertThat(LiveHeap.parse(HEADER)).isEqualTo(3400);
    }

    @Test
    void isUnknownWithoutAProfile() {
        assertThat(LiveHeap.parse("Permission denied")).isNaN();
    }
}
