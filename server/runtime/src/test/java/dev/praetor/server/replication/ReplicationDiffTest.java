package dev.praetor.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The comparison that decides which objects to replicate: semantics.md 11.12. */
class ReplicationDiffTest {

    @Test
    void writesObjectsThatAreMissingOrDifferent() {
        List<Entry> original = List.of(entry("new", "a", 3), entry("same", "a", 9), entry("changed", "b", 9));
        List<Entry> replica = List.of(entry("same", "a", 50), entry("changed", "a", 51), entry("gone", "a", 52));
        assertThat(ReplicationDiff.of(original, replica, 8))
                .isEqualTo(new ReplicationDiff(List.of("gone"), List.of("changed", "new")));
        assertThat(ReplicationDiff.of(original, replica, 9))
                .as("a difference is repaired even if its change counts as replicated")
                .isEqualTo(new ReplicationDiff(List.of("gone"), List.of("changed", "new")));
    }

    @Test
    void writesNewerObjectWithUnknownContent() {
        List<Entry> original = List.of(new Entry("dc1", null, 5));
        List<Entry> replica = List.of(new Entry("dc1", null, 70));
        assertThat(ReplicationDiff.of(original, replica, 4).written()).containsExactly("dc1");
        assertThat(ReplicationDiff.of(original, replica, 5).written()).isEmpty();
    }

    /** Covers random changes between rounds, arbitrary list order and lost progress. */
    @Test
    void afterEachRoundBothSidesAreEqual() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        Map<String, Entry> original = new TreeMap<>();
        Map<String, Entry> replica = new TreeMap<>();
        long index = 0;
        long since = 0;
        for (int round = 0; round < 5_000; round++) {
            for (int change = random.nextInt(6); change > 0; change--) {
                String key = "k" + random.nextInt(12);
                index++;
                if (random.nextInt(3) == 0) {
                    original.remove(key);
                } else {
                    original.put(key, entry(key, "c" + random.nextInt(3), index));
                }
            }
            if (random.nextInt(20) == 0) {
                // A new leader has no record of earlier rounds, and a restore may have changed the replica.
                since = 0;
                replica.remove("k" + random.nextInt(12));
                replica.put("k1", entry("k1", "other", round));
            }
            ReplicationDiff difference =
                    ReplicationDiff.of(shuffled(original, random), shuffled(replica, random), since);
            difference.removed().forEach(key -> assertThat(replica.remove(key)).isNotNull());
            for (String key : difference.written()) {
                replica.put(key, entry(key, original.get(key).content().utf8(), 1_000_000 + round));
            }
            since = index;
            assertThat(contents(replica)).as("seed %d, round %d", seed, round).isEqualTo(contents(original));
            assertThat(ReplicationDiff.of(List.copyOf(original.values()), List.copyOf(replica.values()), 0))
                    .isEqualTo(new ReplicationDiff(List.of(), List.of()));
        }
    }

    private static Entry entry(String key, String content, long index) {
        return new Entry(key, Bytes.of(content), index);
    }

    private static List<Entry> shuffled(Map<String, Entry> entries, Random random) {
        List<Entry> list = new ArrayList<>(entries.values());
        Collections.shuffle(list, random);
        return list;
    }

    private static Map<String, String> contents(Map<String, Entry> entries) {
        Map<String, String> contents = new TreeMap<>();
        entries.forEach((key, entry) -> contents.put(key, entry.content().utf8()));
        return contents;
    }
}
