package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapLedger;
import dev.praetor.build.SeedSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

class EncodingCacheTest {

    private final EncodingCache cache = new EncodingCache(100, HeapLedger.PROCESS);
    private final AtomicInteger created = new AtomicInteger();

    private byte[] encode(SharedEncodings encodings, String form, int length) {
        return encodings.get(form, () -> {
            created.incrementAndGet();
            return new byte[length];
        });
    }

    @Test
    void computesEachEncodingOnce() {
        SharedEncodings encodings = new SharedEncodings(cache);
        byte[] first = encode(encodings, "json", 10);
        assertThat(encode(encodings, "json", 10)).isSameAs(first);
        assertThat(encode(encodings, "pretty", 20)).hasSize(20);
        assertThat(created).hasValue(2);
        assertThat(cache.bytes()).isEqualTo(30);
    }

    @Test
    void evictsOldestUnusedEncodingWhenFull() {
        SharedEncodings used = new SharedEncodings(cache);
        SharedEncodings unused = new SharedEncodings(cache);
        encode(used, "json", 40);
        encode(unused, "json", 40);
        encode(used, "json", 40);
        encode(new SharedEncodings(cache), "json", 40);
        assertThat(cache.bytes()).isEqualTo(80);
        encode(used, "json", 40);
        assertThat(created).hasValue(3);
        encode(unused, "json", 40);
        assertThat(created).hasValue(4);
    }

    @Test
    void doesNotCacheOversizedEncoding() {
        SharedEncodings encodings = new SharedEncodings(cache);
        assertThat(encode(encodings, "json", 1000)).hasSize(1000);
        assertThat(cache.bytes()).isZero();
    }

    @Test
    void releasedResultIsUncountedButStillShared() {
        SharedEncodings encodings = new SharedEncodings(cache);
        byte[] early = encode(encodings, "json", 10);
        encodings.release();
        encodings.release();
        assertThat(cache.bytes()).isZero();
        assertThat(encode(encodings, "json", 10)).isSameAs(early);
        byte[] late = encode(encodings, "pretty", 10);
        assertThat(encode(encodings, "pretty", 10)).isSameAs(late);
        assertThat(cache.bytes()).isZero();
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void tracksSizeUnderRandomUseAndRelease(long seed) {
        Random random = new Random(seed);
        List<SharedEncodings> live = new ArrayList<>();
        for (int step = 0; step < 10_000; step++) {
            if (live.isEmpty() || random.nextInt(4) == 0) {
                live.add(new SharedEncodings(cache));
            }
            int index = random.nextInt(live.size());
            if (random.nextInt(3) == 0) {
                live.remove(index).release();
            } else {
                encode(live.get(index), "form" + random.nextInt(3), 1 + random.nextInt(30));
            }
            assertThat(cache.bytes()).as("seed %d, step %d", seed, step).isBetween(0L, 100L);
        }
        live.forEach(SharedEncodings::release);
        assertThat(cache.bytes()).isZero();
    }
}
