package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Any input either parses or is rejected with a message. Set the seed with {@code -Dpraetor.seed=N}. */
class RulesFuzzTest {

    private static final List<String> PIECES = List.of(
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

    private final long seed = Long.getLong("praetor.seed", 1);

    @Test
    void parsesOrRejectsAnyInput() {
        Random random = new Random(seed);
        int read = 0;
        for (int round = 0; round < 50_000; round++) {
            StringBuilder text = new StringBuilder(random.nextInt(8) == 0 ? "{" : "");
            for (int length = random.nextInt(10) + 1; length > 0; length--) {
                text.append(PIECES.get(random.nextInt(PIECES.size()))).append(random.nextInt(4) == 0 ? "" : " ");
            }
            read += isRead(text.toString(), round) ? 1 : 0;
        }
        assertThat(read).isPositive();
    }

    @Test
    void parsesOrRejectsMutatedRules() {
        Random random = new Random(seed);
        for (int round = 0; round < 10_000; round++) {
            StringBuilder text = new StringBuilder(
                    String.join("\n", NaiveAuthorizer.random(random).strings()));
            for (int damage = random.nextInt(3); damage > 0 && !text.isEmpty(); damage--) {
                int at = random.nextInt(text.length());
                String piece = random.nextBoolean() ? "" : PIECES.get(random.nextInt(PIECES.size()));
                text.replace(at, Math.min(text.length(), at + random.nextInt(4)), piece);
            }
            isRead(text.toString(), round);
        }
    }

    private boolean isRead(String text, int round) {
        try {
            RuleSet.parse(text);
            return true;
        } catch (RulesException rejected) {
            assertThat(rejected.text()).isNotEmpty();
            return false;
        } catch (RuntimeException | StackOverflowError crash) {
            throw new AssertionError("seed " + seed + " round " + round + ": " + text, crash);
        }
    }
}
