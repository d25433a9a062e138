package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.failing.Subject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingEntriesCheckTest {
    private static final List<FailingEntries.Failure> FAILURES = Stream.concat(
                    IntStream.range(0, 7)
                            .mapToObj(number ->
                                    new FailingEntries.Failure("reconciliation", Subject.node("n" + number), "taken")),
                    Stream.of(new FailingEntries.Failure(
                            "replication", Subject.configEntry("service-intentions", "db"), "full")))
            .toList();

    private static String message(Authorizer token) {
        return FailingEntriesCheck.of(FAILURES, token).orElseThrow().message();
    }

    @Test
    void manyFailuresOfOneTaskDoNotHideAnother() {
        assertThat(message(Authorizer.everything()))
                .startsWith("The leader's reconciliation fails for node \"n0\" (taken), ")
                .endsWith("at least 2 more. The leader's replication fails for service-intentions \"db\" (full)");
    }

    @Test
    void hidesTheNamesAndErrorsThatTheTokenMayNotRead() {
        assertThat(message(Authorizer.nothing()))
                .isEqualTo("The leader's reconciliation fails for entries that this token may not read. The leader's"
                        + " replication fails for entries that this token may not read");
    }
}
