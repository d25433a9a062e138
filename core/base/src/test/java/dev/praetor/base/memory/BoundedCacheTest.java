package dev.praetor.base.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BoundedCacheTest {

    private final BoundedCache<String, String> cache = new BoundedCache<>(3, 100);

    private void put(long size, String... keys) {
        for (String key : keys) {
            cache.put(key, key, size);
        }
    }

    @Test
    void evictsTheLeastRecentlyReadEntry() {
        put(1, "a", "b", "c");
        assertThat(cache.get("a")).isEqualTo("a");
        put(1, "d");
        assertThat(cache.values()).containsExactly("c", "a", "d");
    }

    @Test
    void anEntryThatGrowsEvictsOthersAndKeepsItsAge() {
        put(30, "a", "b", "c");
        put(70, "a");
        assertThat(cache.values()).containsExactly("a", "c");
    }

    @Test
    void removingAnEntryFreesItsBytes() {
        put(50, "a", "b");
        cache.remove("b");
        cache.remove("b");
        put(50, "c");
        assertThat(cache.values()).containsExactly("a", "c");
        put(1, "d");
        assertThat(cache.values()).containsExactly("c", "d");
    }

    @Test
    void anOversizedEntryStaysUntilTheNextWrite() {
        put(1, "a");
        put(101, "b");
        assertThat(cache.values()).containsExactly("b");
        put(1, "c");
        assertThat(cache.values()).containsExactly("c");
    }

    @Test
    void putIfRoomEvictsOnlyWhatItMayWhenTheHeapFillsMeanwhile() {
        HeapPool data = HeapPool.of(HeapShare.LOCAL_STATE);
        BoundedCache<String, String> shared = new BoundedCache<>(3, HeapShare.AGENT_CACHE, 100, () -> {});
        shared.put("idle", "idle", 50);
        shared.put("busy", "busy", 50);
        try {
            boolean stored = shared.putIfRoom("new", "new", 50, value -> {
                data.set(HeapShare.heap());
                return value.equals("idle");
            });

            assertThat(stored).isTrue();
            assertThat(shared.values()).containsExactly("busy", "new");
            assertThat(shared.putIfRoom("more", "more", 1, _ -> false)).isFalse();
            assertThat(shared.values()).containsExactly("busy", "new");
        } finally {
            data.set(0);
        }
    }

    @Test
    void sparesEntriesThatAreInUse() {
        put(30, "a", "b", "c");
        assertThat(cache.makeRoom("d", 40, "b"::equals)).isTrue();
        assertThat(cache.makeRoom("d", 41, "b"::equals)).isFalse();
        assertThat(cache.values()).containsExactly("a", "c");
    }
}
