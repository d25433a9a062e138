package dev.praetor.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTagTest {

    @ParameterizedTest
    @CsvSource({"32, true, 4", "128, true, 53", "1024, true, 512", "1024, false, 341", "98304, false, 32768"})
    void followsTheHeapAndTheReferenceSize(long heapMib, boolean compressed, long capacityMib) {
        assertThat(CapacityTag.capacity(heapMib << 20, compressed)).isEqualTo(capacityMib << 20);
    }
}
