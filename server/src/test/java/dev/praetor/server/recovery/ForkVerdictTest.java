package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.recovery.RaftPosition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ForkVerdictTest {
    /** Parses {@code VOTERS/OLD_VOTERS/LEADER}, with one letter for each server. */
    private static RaftPosition position(String cluster, String text) {
        String[] parts = text.split("/", -1);
        return new RaftPosition(cluster, 2, 50, ids(parts[0]), ids(parts[1]), List.of(), parts[2], null);
    }

    private static List<String> ids(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    @ParameterizedTest
    @CsvSource({"1, 90, true", "2, 49, true", "2, 51, false", "3, 10, false"})
    void aFormerVoterIsEvidenceOnlyIfItsLogGoesBeyondItsRemoval(long term, long index, boolean outdated) {
        ForkVerdict verdict = new ForkVerdict("a", position("one", "a//a"), term, index);

        assertThat(verdict.isOutdatedBy("b", position("one", "ab//"))).isEqualTo(outdated);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an old copy of the first server, a//a, '', abc//b, abc//b, bc",
        "the majority has no leader yet, a//a, '', abc//, cba//, bc",
        "the majority has removed the old copy, a//a, b, bc//b, bc//b, bc",
        "a follower conflicts with the majority's leader, abc//, b, abc//b, abc//b, bc",
        "a promotion was never committed, a//a, '', abc/a/, abc/a/, ''",
        "two of five are no majority, a//a, '', abcde//, abcde//, ''",
        "the old copy is the other server, abc//, b, b//b, abc//, ''",
        "the old copy has a non-voter, abc//, b, b//b, b//b, ''",
        "a follower has a leader of its own, ade//d, b, bc//b, bc//b, ''",
        "a follower only lags, abc//, '', abc//b, abc//b, ''"
    })
    void findsTheMajorityAgainstServerA(String name, String a, String rejected, String b, String c, String expected) {
        Map<String, RaftPosition> others = Map.of("b", position("one", b), "c", position("one", c));

        assertThat(new ForkVerdict("a", position("one", a), 1, 10).majority(rejected, others))
                .as(name)
                .isEqualTo(ids(expected));
        assertThat(new ForkVerdict("a", position("another", a), 1, 10).majority(rejected, others))
                .isEmpty();
    }
}
