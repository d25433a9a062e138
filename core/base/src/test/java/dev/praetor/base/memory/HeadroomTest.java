package dev.praetor.base.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A simulated heap of 128 MiB, of which 112 MiB may be used. */
class HeadroomTest {

    private static final long MIB = 1 << 20;

    private long live;
    private long garbage;
    private long now;
    private int collections;

    private final Headroom headroom = new Headroom(128 * MIB, () -> live + garbage, this::collect, () -> now);

    private void collect() {
        collections++;
        garbage = 0;
    }

    private void require(long mebibytes) {
        headroom.require(mebibytes * MIB, "the response");
    }

    @Test
    void allowsAnAllocationThatFitsWithoutCollecting() {
        live = 48 * MIB;
        require(32);
        assertThat(collections).isZero();
    }

    @Test
    void garbageDoesNotCauseARejection() {
        live = 20 * MIB;
        garbage = 100 * MIB;
        require(32);
        assertThat(collections).isOne();
    }

    @Test
    void namesTheLimitWhenLiveDataLeavesNoRoom() {
        live = 49 * MIB;
        assertThatThrownBy(() -> require(32))
                .isInstanceOf(MemoryLimitException.class)
                .hasMessageContainingAll("the response", "limit of 117440512 bytes");
    }

    @Test
    void rejectsAnImpossibleAllocationWithoutCollecting() {
        assertThatThrownBy(() -> require(57)).isInstanceOf(MemoryLimitException.class);
        assertThat(collections).isZero();
    }

    @Test
    void aFullHeapIsNotCollectedForEveryRequest() {
        live = 111 * MIB;
        for (int request = 0; request < 10; request++) {
            assertThatThrownBy(() -> require(1)).isInstanceOf(MemoryLimitException.class);
        }
        assertThat(collections).isOne();

        garbage = live;
        live = 0;
        now += TimeUnit.SECONDS.toNanos(1);
        require(1);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void allocationsThatStayLiveAreRejectedEventually() {
        live = 20 * MIB;
        garbage = 100 * MIB;
        assertThatThrownBy(() -> {
                    while (live < 128 * MIB) {
                        require(1);
                        live += MIB;
                    }
                })
                .isInstanceOf(MemoryLimitException.class);
        assertThat(live).isEqualTo(111 * MIB);
    }
}
