package dev.praetor.model.filter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.praetor.build.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Expressions with many groups are searched without them. RE2/J with the original expression is the oracle. */
class RegexpGroupsTest {

    private static final List<String> PARTS = List.of(
            "(",
            "(",
            ")",
            ")",
            "()",
            "(a)",
            "(?:",
            "(?i)",
            "(?i:",
            "(?P<n#>",
            "(?<m#>",
            "a",
            "b",
            "A",
            "|",
            "*",
            "?",
            "+",
            "{2}",
            "^",
            "$",
            "[(]",
            "[^)]",
            "[]()]",
            "[[:alpha:](]",
            "\\(",
            "\\)",
            "\\\\",
            "\\Q(a)\\E",
            "\\x28",
            "\\pL",
            ">",
            ":");

    @Test
    void removingGroupsChangesNoMatch() {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        int valid = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            for (int part = random.nextInt(9); part >= 0; part--) {
                text.append(PARTS.get(random.nextInt(PARTS.size())).replace("#", String.valueOf(part)));
            }
            Pattern original;
            try {
                original = Pattern.compile(text.toString());
            } catch (PatternSyntaxException invalid) {
                continue;
            }
            valid++;
            Pattern rewritten = Pattern.compile(RegexpBounds.withoutCaptures(text.toString()));
            assertThat(rewritten.groupCount()).as("seed %d: %s", seed, text).isZero();
            for (String input : List.of("", "a", "ab", "Aa", "(a)", "(", "?:", "b>", "\\a")) {
                assertThat(rewritten.matcher(input).find())
                        .as("seed %d: %s in %s", seed, text, input)
                        .isEqualTo(original.matcher(input).find());
            }
        }
        assertThat(valid).isGreaterThan(2_000);
    }

    @Test
    void manyGroupsAreStillCaptured() {
        assertThat(GoRegexp.compile("(.)".repeat(10)).groups("0123456789"))
                .hasSize(11)
                .endsWith("8", "9");
    }
}
