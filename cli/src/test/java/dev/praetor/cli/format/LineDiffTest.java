package dev.praetor.cli.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineDiffTest {

    private static List<String> without(String marker, List<String> diff) {
        return diff.stream()
                .filter(line -> !line.startsWith(marker))
                .map(line -> line.substring(2))
                .toList();
    }

    @Test
    void bothTextsCanBeRebuiltFromTheDiff() {
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 300; round++) {
            // The first rounds exceed the limit on edits.
            int extra = round < 2 ? 5_000 : 0;
            List<String> before = random.ints(extra + random.nextInt(12), 0, 4)
                    .mapToObj(String::valueOf)
                    .toList();
            List<String> after = random.ints(extra + random.nextInt(12), 0, 4)
                    .mapToObj(String::valueOf)
                    .toList();
            List<String> diff = LineDiff.full(before, after);
            assertThat(without("+", diff)).isEqualTo(before);
            assertThat(without("-", diff)).isEqualTo(after);
        }
    }

    @Test
    void showsOnlyChangedLinesAndTheirContext() {
        List<String> before = IntStream.range(0, 20).mapToObj(String::valueOf).toList();
        List<String> after = before.stream()
                .filter(line -> !line.equals("1"))
                .map(line -> line.equals("12") ? "x" : line)
                .toList();
        assertThat(String.join("|", LineDiff.withContext(before, after)))
                .isEqualTo("  0|- 1|  2|  3|  4|  ...|  9|  10|  11|- 12|+ x|  13|  14|  15|  ...");
    }

    @Test
    void findsDistantChangesInALargeValue() {
        List<String> before =
                IntStream.range(0, 60_000).mapToObj(String::valueOf).toList();
        List<String> after = before.stream()
                .map(line -> line.matches("500|59000") ? "x" : line)
                .toList();
        assertThat(LineDiff.full(before, after))
                .filteredOn(line -> !line.startsWith(" "))
                .containsExactly("- 500", "+ x", "- 59000", "+ x");
    }
}
