package dev.praetor.base.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.memory.HeapShare.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeapPoolTest {

    private static final long MIB = 1 << 20;

    /** The reserve is 128 MiB, and a server's pools share 256 MiB. */
    private static final long HEAP = 768 * MIB;

    private final List<Runnable> trims = new ArrayList<>();
    private final HeapLedger ledger = new HeapLedger(HEAP, trims::add);

    /** The ledger holds its pools weakly. */
    private final List<HeapPool> pools = new ArrayList<>();

    private HeapPool pool(HeapShare share) {
        pools.add(new HeapPool(ledger, share, share.bytesOf(HEAP), () -> {}));
        return pools.getLast();
    }

    static Stream<HeapShare> poolShares() {
        return Stream.of(HeapShare.values())
                .filter(share -> share.kind() == Kind.POOL || share.kind() == Kind.RESPONSES);
    }

    @ParameterizedTest
    @MethodSource("poolShares")
    void aPoolThatIsAloneGetsItsWholeShare(HeapShare share) {
        pool(HeapShare.STATE).set(share.kind() == Kind.POOL ? HEAP / 2 : HEAP / 4);
        HeapPool pool = pool(share);
        assertThat(pool.tryReserve(pool.limit())).isTrue();
        assertThat(pool.tryReserve(1)).isFalse();
        assertThat(pool.describeLimit()).isEqualTo(pool.limit() + " bytes");
    }

    @Test
    void aServersPoolsLeaveRoomForTheStateToGrow() {
        pool(HeapShare.STATE);
        HeapPool http = pool(HeapShare.HTTP_REQUESTS);
        HeapPool calls = pool(HeapShare.RPC_CALLS);
        assertThat(http.tryReserve(192 * MIB)).isTrue();
        assertThat(calls.tryReserve(65 * MIB)).isFalse();
        assertThat(calls.reserved()).isZero();
        assertThat(calls.allowance()).isEqualTo(64 * MIB);
        assertThat(calls.describeLimit())
                .isEqualTo("268435456 bytes, the part of the heap that all memory pools share");

        http.release(MIB);
        assertThat(calls.tryReserve(65 * MIB)).isTrue();
    }

    @Test
    void aClientAgentsPoolsUseEverythingButTheReserveAndItsData() {
        pool(HeapShare.LOCAL_STATE).set(40 * MIB);
        assertThat(pool(HeapShare.RPC_REPLIES).tryReserve(384 * MIB)).isTrue();
        assertThat(pool(HeapShare.ENVOY_RESOURCES).allowance()).isEqualTo(216 * MIB);
    }

    @Test
    void dataTakesRoomFromPoolsButLeavesThemAnEighthOfTheHeap() {
        HeapPool state = pool(HeapShare.STATE);
        HeapPool replies = pool(HeapShare.RPC_REPLIES);
        state.set(432 * MIB);
        assertThat(replies.allowance()).isEqualTo(208 * MIB);
        state.set(700 * MIB);
        assertThat(replies.allowance()).isEqualTo(96 * MIB);
    }

    @Test
    void smallHoldersOverdrawTheirOwnPoolUpToALimit() {
        pool(HeapShare.STATE);
        HeapPool calls = pool(HeapShare.RPC_CALLS);
        HeapPool input = pool(HeapShare.RPC_INPUT);
        assertThat(pool(HeapShare.ENVOY_RESOURCES).tryReserve(256 * MIB)).isTrue();

        assertThat(calls.tryReserve(1024, HeapPool.SMALL + 1)).isFalse();
        assertThat(IntStream.range(0, 10_000)
                        .filter(_ -> calls.tryReserve(1024, 1024))
                        .count())
                .isEqualTo(6 * 1024);
        assertThat(input.tryReserve(1024, 1024)).isTrue();

        calls.release(1024);
        assertThat(calls.tryReserve(1024)).isFalse();
        assertThat(calls.tryReserve(1024, 1024)).isTrue();
        assertThat(calls.reserved()).isEqualTo(6 * MIB);
    }

    @Test
    void cachesUseTheFreeQuotaAndShrinkWhenItIsNeeded() {
        HeapPool state = pool(HeapShare.STATE);
        HeapPool cache = new HeapPool(ledger, HeapShare.IDLE_VIEWS, 96 * MIB, () -> {
            HeapPool self = pools.get(1);
            self.set(self.allowance());
        });
        pools.add(cache);
        cache.set(96 * MIB);
        assertThat(pool(HeapShare.ENVOY_RESOURCES).tryReserve(256 * MIB)).isTrue();
        assertThat(trims).isEmpty();

        state.set(350 * MIB);
        trims.removeFirst().run();
        assertThat(cache.reserved()).isEqualTo(34 * MIB);

        state.set(432 * MIB);
        trims.removeFirst().run();
        assertThat(cache.reserved()).isEqualTo(6 * MIB);
        state.set(432 * MIB + 1024);
        assertThat(trims).isEmpty();
    }

    @Test
    void refundsThePoolsOfAStoppedServer() {
        pool(HeapShare.STATE);
        HeapPool survivor = pool(HeapShare.HTTP_REQUESTS);
        assertThat(pool(HeapShare.ENVOY_RESOURCES).tryReserve(256 * MIB)).isTrue();
        assertThat(survivor.tryReserve(MIB)).isFalse();

        pools.removeLast();
        await().until(() -> {
            System.gc();
            return survivor.tryReserve(MIB);
        });
        assertThat(ledger.pooled()).isEqualTo(MIB);
    }

    @Test
    void concurrentReservationsNeverExceedTheSharedLimit() {
        pool(HeapShare.STATE);
        List<HeapPool> racing =
                List.of(pool(HeapShare.HTTP_REQUESTS), pool(HeapShare.RPC_CALLS), pool(HeapShare.RPC_INPUT));
        long granted = IntStream.range(0, 30_000)
                .parallel()
                .filter(turn -> racing.get(turn % 3).tryReserve(MIB / 16))
                .count();
        assertThat(granted).isEqualTo(256 * 16);
        assertThat(ledger.pooled()).isEqualTo(256 * MIB);
    }
}
