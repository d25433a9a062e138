package dev.praetor.interop.fault.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.fault.check.Timeline.Acknowledged;
import dev.praetor.interop.fault.check.Timeline.Change;
import dev.praetor.interop.fault.check.Timeline.Claim;
import dev.praetor.interop.fault.check.Timeline.Observed;
import dev.praetor.interop.fault.check.Timeline.Rejected;
import dev.praetor.interop.fault.check.Timeline.RolledBack;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TimelineTest {

    private static final List<Change> CHANGES = List.of(
            new Change(1, "p/a", null, "one", "request"),
            new Change(2, "p/a", "one", "two", "request"),
            new Change(2, "p/b", null, "two", "request"),
            new Change(3, "p/a", "two", "one", "rollback"),
            new Change(3, "p/b", "two", null, "rollback"));

    @Test
    void acceptsResponsesThatMatchTheHistory() {
        assertThat(violations(
                        CHANGES,
                        new Acknowledged("two", 2),
                        new Rejected("three"),
                        new Observed("read", "p/", 3, Map.of("p/a", "one")),
                        new RolledBack("p/", 1, 3)))
                .isEmpty();
    }

    @Test
    void reportsEachKindOfWrongResponse() {
        assertThat(violations(
                        CHANGES,
                        new Acknowledged("two", 3),
                        new Rejected("two"),
                        new Observed("read", "p/", 2, Map.of("p/a", "two")),
                        new RolledBack("p/", 2, 3)))
                .containsExactly("WRITE NOT RECORDED", "REJECTED BUT APPLIED", "WRONG READ", "WRONG ROLLBACK");
    }

    @Test
    void reportsGapsAndRepeatedWrites() {
        assertThat(violations(List.of(CHANGES.getFirst(), new Change(3, "p/a", "two", "one", "request"))))
                .containsExactly("HISTORY GAP", "APPLIED TWICE");
    }

    private static List<String> violations(List<Change> changes, Claim... claims) {
        return Timeline.check(changes, List.of(claims)).stream()
                .map(violation -> violation.substring(0, violation.indexOf(':')))
                .toList();
    }
}
