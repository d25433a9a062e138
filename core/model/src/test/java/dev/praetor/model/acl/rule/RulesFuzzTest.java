package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Any input either parses or is rejected with a message. Set the seed with {@code -Dpraetor.seed=N}. */
class RulesFuzzTest {

    private static final List<String> FRAGMENTS = List.of(
            "key \"a\" {",
            "service_prefix \"\" {",
            "policy = \"read\"",
            "intentions = \"write\"",
            "acl = \"deny\"",
            "a = ",
            "a",
            "\"b\"",
            "\"${\"x\" = {}}\"",
            "\"\\\"\\\\\"",
            "\"",
            "{",
            "}",
            "[",
            "]",
            "=",
            ",",
            ":",
            "1",
            "-2.5",
            "true",
            "null",
            "<<E\na = 1\nE\n",
            "<<-E\r\n  E\r\nE\r\n E\r\n",
            "<<",
            "E\n",
            "# a = 1\n",
            "// {\r",
            "/* \" */",
            "/",
            "\r\n",
            "\n",
            "\t",
            "é",
            "\u0000",
            "\ud800",
            "$",
            "\\",
            ".");

    private final long seed = Seed.VALUE;

    @Test
    void parsesOrRejectsAnyInput() {
        Random random = new Random(seed);
        int parsed = 0;
        for (int round = 0; round < 50_000; round++) {
            StringBuilder text = new StringBuilder(random.nextInt(8) == 0 ? "{" : "");
            for (int length = random.nextInt(10) + 1; length > 0; length--) {
                text.append(FRAGMENTS.get(random.nextInt(FRAGMENTS.size()))).append(random.nextInt(4) == 0 ? "" : " ");
            }
            parsed += parses(text.toString(), round) ? 1 : 0;
        }
        assertThat(parsed).isPositive();
    }

    @Test
    void parsesOrRejectsMutatedRules() {
        Random random = new Random(seed);
        for (int round = 0; round < 10_000; round++) {
            StringBuilder text = new StringBuilder(
                    String.join("\n", NaiveAuthorizer.random(random).ruleSources()));
            for (int mutations = random.nextInt(3); mutations > 0 && !text.isEmpty(); mutations--) {
                int at = random.nextInt(text.length());
                String fragment = random.nextBoolean() ? "" : FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
                text.replace(at, Math.min(text.length(), at + random.nextInt(4)), fragment);
            }
            parses(text.toString(), round);
        }
    }

    private boolean parses(String text, int round) {
        try {
            RuleSet.parse(text);
            return true;
        } catch (RulesException rejected) {
            assertThat(rejected.message()).isNotEmpty();
            return false;
        } catch (RuntimeException | StackOverflowError crash) {
            throw new AssertionError("seed " + seed + " round " + round + ": " + text, crash);
        }
    }
}
