package dev.praetor.state.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteSearchTest {

    private static final int ROUNDS = 20_000;

    @Test
    void matchesStringSearch() {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < ROUNDS; round++) {
            String needle = text(random, random.nextInt(6));
            String haystack = text(random, random.nextInt(30));
            int from = random.nextInt(haystack.length() + 1);
            assertThat(new ByteSearch(Bytes.of(needle)).find(Bytes.of(haystack), from))
                    .as("%s in %s from %d", needle, haystack, from)
                    .isEqualTo(haystack.indexOf(needle, from));
        }
    }

    private static String text(Random random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(random.nextBoolean() ? 'a' : 'b');
        }
        return text.toString();
    }
}
