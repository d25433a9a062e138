package dev.praetor.state.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TypoMatcherTest {

    private static boolean occurs(String word, String text) {
        return Objects.requireNonNull(TypoMatcher.of(word)).occursIn(text.getBytes(StandardCharsets.UTF_8), 0);
    }

    @Test
    void matchesTheNaiveSearch() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        for (int round = 0; round < 5_000; round++) {
            String word = text(random, 5 + random.nextInt(3));
            String text = text(random, random.nextInt(14));
            assertThat(occurs(word, text))
                    .as("seed %d: %s in %s", seed, word, text)
                    .isEqualTo(NaiveSearch.occursWithTypo(word, text));
        }
    }

    @Test
    void handlesTheLongestWord() {
        assertThat(occurs("a".repeat(62) + "bc", "a".repeat(62) + "cb")).isTrue();
        assertThat(occurs("a".repeat(62) + "bc", "a".repeat(70))).isFalse();
        assertThat(TypoMatcher.of("a".repeat(65))).isNull();
    }

    @Test
    void shortWordsAndNumbersMustMatchExactly() {
        assertThat(TypoMatcher.of("cart")).isNull();
        assertThat(TypoMatcher.of("app-104")).isNull();
    }

    private static String text(Random random, int length) {
        StringBuilder text = new StringBuilder();
        random.ints(length, 0, 4).forEach(index -> text.append("abB-".charAt(index)));
        return text.toString();
    }
}
