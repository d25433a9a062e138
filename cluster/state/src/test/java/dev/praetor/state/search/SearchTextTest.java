package dev.praetor.state.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SearchTextTest {

    private static final int ROUNDS = 50_000;

    @Test
    void matchesTheNaiveSearch() {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < ROUNDS; round++) {
            String text = text(random, 1 + random.nextInt(4));
            String haystack = text(random, random.nextInt(12));
            assertThat(new SearchText(text).quality(haystack))
                    .as("%s in %s", text, haystack)
                    .isEqualTo(NaiveSearch.matchQuality(text, haystack));
        }
    }

    @Test
    void findsTheFirstBestMatch() {
        byte[] value = "recolour Colour colour".getBytes(StandardCharsets.UTF_8);
        assertThat(new SearchText("COLOUR").find(value, 0)).isEqualTo(9);
        assertThat(new SearchText("olour").find(value, 0)).isEqualTo(3);
        assertThat(new SearchText("colours").find(value, 0)).isEqualTo(-1);
    }

    @Test
    void ignoresCaseInEveryScript() {
        assertThat(new SearchText("привет").quality("Привет")).isEqualTo(MatchQuality.EQUAL);
        assertThat(new SearchText("KÖLN").quality("in Köln")).isEqualTo(MatchQuality.WORD);
        assertThat(new SearchText("ΟΔΟΣ").quality("οδος")).isEqualTo(MatchQuality.EQUAL);
        assertThat(new SearchText("É").quality("CAFÉ")).isEqualTo(MatchQuality.INSIDE);
        assertThat(new SearchText("É").quality("e")).isNull();
    }

    @Test
    void findsTextAfterArbitraryBytes() {
        Random random = new Random(Seed.VALUE);
        byte[] word = "Привет".getBytes(StandardCharsets.UTF_8);
        for (int round = 0; round < ROUNDS; round++) {
            int offset = random.nextInt(8);
            byte[] value = new byte[offset + word.length + random.nextInt(4)];
            random.nextBytes(value);
            System.arraycopy(word, 0, value, offset, word.length);
            byte[] stored = value.clone();
            assertThat(new SearchText("пРИВЕТ").find(value, 0)).isEqualTo(offset);
            assertThat(value).isEqualTo(stored);
        }
    }

    private static String text(Random random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append("abéжḁ/1".charAt(random.nextInt(7)));
        }
        return random.nextBoolean() ? text.toString() : text.toString().toUpperCase(Locale.ROOT);
    }
}
