package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForkEvidence;
import dev.praetor.model.recovery.RaftPosition;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ForkCheckTest {
    /** Parses {@code VOTERS/OLD_VOTERS/LEADER}, with one letter for each server. */
    private static RaftPosition position(String text, ForkEvidence fork) {
        String[] parts = text.split("/", -1);
        return new RaftPosition(
                Surveys.CLUSTER, 2, 50, ids(parts[0]), ids(parts[1]), List.of(), parts[2], null, null, fork);
    }

    private static List<String> ids(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    private static String message(Surveys survey) {
        return ForkCheck.of(survey.build().statuses(), id -> id)
                .map(Observation::message)
                .orElse("");
    }

    @ParameterizedTest
    @CsvSource({"1, 90, true", "2, 49, true", "2, 51, false", "3, 10, false"})
    void aFormerVoterIsEvidenceOnlyIfItsLogGoesBeyondItsRemoval(long term, long index, boolean conflict) {
        Surveys survey = new Surveys()
                .add("a", position("a//a", new ForkEvidence("", term, index)))
                .add("b", position("ab//", null));

        assertThat(message(survey).contains("conflicting")).isEqualTo(conflict);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        an old copy of the first server        | a//a   | '' | abc//b | abc//b | [a][b, c]
        the majority has no leader yet         | a//a   | '' | abc//  | cba//  | [a][b, c]
        the majority has removed the old copy  | a//a   | b  | bc//b  | bc//b  | [a][b, c]
        a follower conflicts with the leader   | abc//  | b  | abc//b | abc//b | [a][b, c]
        the old copy is the other server       | abc//  | b  | b//b   | abc//  | [a, c][b]
        two groups have separate leaders       | ad//a  | '' | bc//b  | bc//b  | [a][b, c]
        the rejected leader reports no status  | abc//  | x  | abc//  | abc//  | [a, b, c][x]
        a promotion was never committed        | a//a   | '' | abc/a/ | abc/a/ | ''
        a promotion happened during the survey | a//a   | '' | abc//a | abc//a | ''
        a leader has just been deposed         | abc//a | '' | abc//b | abc//b | ''
        a follower only lags                   | abc//  | '' | abc//b | abc//b | ''
        """)
    void namesTheSides(String name, String a, String rejected, String b, String c, String sides) {
        String message = message(new Surveys()
                .add("a", position(a, new ForkEvidence(rejected, 1, 10)))
                .add("b", position(b, null))
                .add("c", position(c, null)));

        assertThat(Pattern.compile("\\[.*?]")
                        .matcher(message)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining()))
                .as(name)
                .isEqualTo(sides);
    }

    @Test
    void describesGenerationsAndIgnoresServersWithoutData() {
        Surveys survey = new Surveys()
                .add("a", Surveys.position(3, 70, "abc", "", ""))
                .add("b", Surveys.position(0, 0, "abc", "", ""))
                .add("c", Surveys.following("c", ClusterIds.next(Surveys.CLUSTER, List.of("c")), "c"));

        assertThat(message(survey))
                .endsWith(": [a] has generation 0, last index 70 and no leader; [c] has generation 1, last index 1 and"
                        + " a leader");
    }
}
