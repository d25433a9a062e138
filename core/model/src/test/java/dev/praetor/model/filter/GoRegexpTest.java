package dev.praetor.model.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.go.GoParseException;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.NodeServiceSelectors;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Any pattern is either matched or rejected, whatever stack the caller has. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class GoRegexpTest {

    private static <T> T onSmallStack(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread.ofPlatform().stackSize(512 << 10)::start)
                .join();
    }

    @Test
    void matchesPatternsThatRecurseDeeply() {
        String words = IntStream.range(0, 6_000)
                .mapToObj(number -> (char) ('c' + number % 20) + Integer.toString(number, 36))
                .collect(Collectors.joining("|"));
        for (String pattern : List.of(
                "(a*)".repeat(8_000) + "b",
                "(a*)".repeat(240) + "b",
                "a?".repeat(16_000) + "b",
                "\\B".repeat(16_000) + "b",
                "(?:a?){1000}b",
                "(x|a*".repeat(1_000) + ")*".repeat(1_000) + "b",
                ".".repeat(4_000) + "x|" + ".".repeat(4_000) + "y|b",
                words + "|b")) {
            assertThat(onSmallStack(() -> {
                        GoRegexp regexp = GoRegexp.compile(pattern);
                        return List.of(regexp.isFoundIn("aab"), regexp.isFoundIn("aa"));
                    }))
                    .as(pattern.substring(0, 12))
                    .containsExactly(true, false);
        }
    }

    @Test
    void chargesARepetitionToTheAtomThatItRepeats() {
        for (String pattern : List.of(
                "(((a{1000})(?i){30})(?i){30})(?i){30}",
                "((a{1000})\\Q\\E{900})\\Q\\E{900}",
                "(a{1000}[[:alpha:](]){900}",
                "(\\Q" + "a".repeat(30_000) + "\\E){900}")) {
            assertThatThrownBy(() -> GoRegexp.compile(pattern))
                    .isInstanceOf(GoParseException.class)
                    .hasMessageMatching("error parsing regexp: (invalid repeat count|expression too large).*");
        }
        assertThat(GoRegexp.compile("^\\x{2603}\\p{L}{1,200}$").isFoundIn("\u2603abc"))
                .isTrue();
    }

    @Test
    void rejectsLettersThatCannotBeFolded() {
        for (String pattern :
                List.of("(?i)\u1c80", "(?i)\\x{1C88}", "(?i:[\\x80-\\x{FFFF}])", "(?i)\\Q\u1c84\\E", "(?i)\\\u1c81")) {
            assertThatThrownBy(() -> GoRegexp.compile(pattern)).hasMessageContaining("U+1C80 to U+1C88");
        }
        for (String pattern :
                List.of("(?i:a)|\u1c80", "(?i)a|(?-i)\u1c80", "(?i)[\\x00-\\x{10FFFF}]", "(?i)\\PN|\u0432")) {
            assertThat(GoRegexp.compile(pattern).isFoundIn("\u1c80"))
                    .as(pattern)
                    .isTrue();
        }
    }

    /** Fails by timeout if a newer JDK adds letters that the library cannot fold. */
    @Test
    void foldsEveryOtherCodePoint() {
        assertThat(GoRegexp.compile("(?i)[B-\\x{1C7F}\\x{1C89}-\\x{10FFFF}]").isFoundIn("A"))
                .isTrue();
        IntStream.rangeClosed(0x10000, Character.MAX_CODE_POINT)
                .filter(letter -> Character.toLowerCase(letter) != letter || Character.toUpperCase(letter) != letter)
                .mapToObj(Character::toString)
                .forEach(letter -> assertThat(GoRegexp.compile("(?i)" + letter).isFoundIn("-" + letter))
                        .isTrue());
    }

    @Test
    void boundsAllPatternsOfAFilterTogether() {
        String match = "ID matches `" + "x{1000}".repeat(4) + "`";

        assertThat(Filter.compile(String.join(" or ", Collections.nCopies(10, match)), NodeServiceSelectors.ALL)
                        .isEmpty())
                .isFalse();
        assertThatThrownBy(() -> Filter.compile(
                        String.join(" or ", Collections.nCopies(1_400, match)), NodeServiceSelectors.ALL))
                .isInstanceOf(FilterException.class)
                .hasMessageContaining("regular expressions are too large together");
    }

    /**
     * The compiled size is the oracle for the bounds: it must stay proportional to the text plus the states that they
     * counted.
     */
    @Test
    void randomPatternsAreRejectedOrStayWithinTheCountedSize() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        List<String> parts = List.of(
                "a",
                "b{50}",
                "(",
                "(",
                ")",
                ")",
                "(?:",
                "(?i)",
                "(?i:",
                "(?P<n>",
                "|",
                "*",
                "+",
                "?",
                "{20}",
                "{2,30}",
                "{9,}",
                "{",
                "}",
                "[",
                "]",
                "[^",
                "[:alpha:]",
                "-",
                "\\",
                "\\Q",
                "\\E",
                "\\pL",
                "\\p{Greek}",
                "\\x{41}",
                "\\x",
                "\\b",
                "^",
                ".",
                "\u1c80");
        int compiled = 0;
        for (int round = 0; round < 30_000; round++) {
            String pattern = random.ints(1 + random.nextInt(10), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            GoRegexp regexp;
            try {
                regexp = GoRegexp.compile(pattern);
            } catch (GoParseException rejected) {
                continue;
            }
            compiled++;
            assertThat((long) regexp.size())
                    .as("seed %d: %s", seed, pattern)
                    .isLessThanOrEqualTo(4 * (1 + pattern.length() + RegexpBounds.check(pattern)));
            assertThat(regexp.groups("ab").isEmpty()).isNotEqualTo(regexp.isFoundIn("ab"));
        }
        assertThat(compiled).isGreaterThan(3_000);
    }
}
