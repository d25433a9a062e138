package dev.praetor.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the order of broadcasts (wire-gossip.md 4.10 and 6.8). */
final class TransmitQueueTest {

    private static final long SEED = Seed.VALUE;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> strings(List<byte[]> messages) {
        return messages.stream()
                .map(message -> new String(message, StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void leastSentGoesFirstThenLongestThenNewest() {
        TransmitQueue queue = new TransmitQueue(() -> 1, 4);
        queue.add(null, bytes("aa"), null);
        queue.add(null, bytes("bbb"), null);
        queue.add(null, bytes("cc"), null);
        assertThat(strings(queue.take(2, 9))).containsExactly("bbb", "cc");
        assertThat(strings(queue.take(2, 9))).containsExactly("aa", "bbb");
        assertThat(strings(queue.take(2, 4))).containsExactly("cc");
    }

    @Test
    void skipsMessagesThatDoNotFit() {
        TransmitQueue queue = new TransmitQueue(() -> 1, 4);
        queue.add(null, bytes("long message"), null);
        queue.add(null, bytes("x"), null);
        assertThat(strings(queue.take(2, 6))).containsExactly("x");
        assertThat(strings(queue.take(2, 3))).containsExactly("x");
        assertThat(queue.size()).isEqualTo(2);
        assertThat(strings(queue.take(2, 2))).isEmpty();
    }

    @Test
    void messageFinishesAtRetransmitLimit() {
        List<String> finished = new ArrayList<>();
        TransmitQueue queue = new TransmitQueue(() -> 1, 3);
        queue.add("a", bytes("a"), () -> finished.add("a"));
        for (int times = 0; times < 3; times++) {
            assertThat(finished).isEmpty();
            assertThat(strings(queue.take(2, 100))).containsExactly("a");
        }
        assertThat(finished).containsExactly("a");
        assertThat(queue.size()).isZero();
    }

    @Test
    void newerMessageOfAKeyReplacesTheOlderOne() {
        List<String> finished = new ArrayList<>();
        TransmitQueue queue = new TransmitQueue(() -> 1, 3);
        queue.add("a", bytes("old"), () -> finished.add("old"));
        queue.take(2, 100);
        queue.add("a", bytes("new"), () -> finished.add("new"));
        queue.add(null, bytes("other"), null);
        assertThat(finished).containsExactly("old");
        assertThat(strings(queue.take(2, 100))).containsExactly("other", "new");
    }

    @Test
    void pruneDropsMostTransmittedMessages() {
        List<String> finished = new ArrayList<>();
        TransmitQueue queue = new TransmitQueue(() -> 1, 4);
        queue.add(null, bytes("sent"), () -> finished.add("sent"));
        queue.take(2, 100);
        queue.add(null, bytes("fresh"), () -> finished.add("fresh"));
        queue.prune(1);
        assertThat(finished).containsExactly("sent");
        assertThat(strings(queue.take(2, 100))).containsExactly("fresh");
    }

    /** Compares the queue with a naive list model under random operations. */
    @Test
    void matchesListModel() {
        SplittableRandom random = new SplittableRandom(SEED);
        System.out.println("seed " + SEED);
        TransmitQueue queue = new TransmitQueue(() -> 9, 2);
        List<ModelEntry> model = new ArrayList<>();
        Map<String, ModelEntry> byKey = new HashMap<>();
        for (int step = 0; step < 3_000; step++) {
            if (random.nextInt(3) > 0) {
                String key = random.nextBoolean() ? "k" + random.nextInt(6) : null;
                String text = "m" + step + "x".repeat(random.nextInt(12));
                queue.add(key, bytes(text), null);
                ModelEntry entry = new ModelEntry(text, key, step);
                ModelEntry old = key == null ? null : byKey.put(key, entry);
                if (old != null) {
                    model.remove(old);
                }
                model.add(entry);
            } else {
                int limit = random.nextInt(80);
                assertThat(strings(queue.take(3, limit))).isEqualTo(takeFromModel(model, byKey, limit));
            }
            assertThat(queue.size()).isEqualTo(model.size());
        }
    }

    private static final class ModelEntry {
        final String text;
        final String key;
        final int number;
        int sent;

        ModelEntry(String text, String key, int number) {
            this.text = text;
            this.key = key;
            this.number = number;
        }
    }

    private static List<String> takeFromModel(List<ModelEntry> model, Map<String, ModelEntry> byKey, int limit) {
        List<String> strings = new ArrayList<>();
        List<ModelEntry> left = new ArrayList<>(model);
        int used = 0;
        while (true) {
            ModelEntry best = null;
            for (ModelEntry each : left) {
                if (used + 3 + each.text.length() <= limit && (best == null || precedes(each, best))) {
                    best = each;
                }
            }
            if (best == null) {
                return strings;
            }
            left.remove(best);
            used += 3 + best.text.length();
            strings.add(best.text);
            best.sent++;
            if (best.sent >= 2) {
                model.remove(best);
                byKey.remove(best.key, best);
            }
        }
    }

    private static boolean precedes(ModelEntry one, ModelEntry other) {
        if (one.sent != other.sent) {
            return one.sent < other.sent;
        }
        if (one.text.length() != other.text.length()) {
            return one.text.length() > other.text.length();
        }
        return one.number > other.number;
    }
}
