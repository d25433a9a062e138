package dev.praetor.server.recovery;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.server.failing.FailingEntries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The check of {@code doctor} for entries that the leader's tasks keep failing on. Pure. */
final class FailingEntriesCheck {
    /** For each kind of work, so that many failures of one kind do not hide another. */
    private static final int MAX_NAMED = 5;

    private FailingEntriesCheck() {}

    static Optional<Observation> of(List<FailingEntries.Failure> failures, Authorizer authorizer) {
        Map<String, List<FailingEntries.Failure>> byWork = failures.stream()
                .collect(Collectors.groupingBy(FailingEntries.Failure::work, LinkedHashMap::new, Collectors.toList()));
        return failures.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.ENTRIES_FAILING.observed(byWork.entrySet().stream()
                        .map(each ->
                                "The leader's " + each.getKey() + " fails for " + list(each.getValue(), authorizer))
                        .collect(Collectors.joining(". "))));
    }

    private static String list(List<FailingEntries.Failure> failures, Authorizer authorizer) {
        List<String> visible = failures.stream()
                .filter(failure -> failure.subject().visibleTo().test(authorizer))
                .map(failure -> failure.subject().description() + " (" + failure.error() + ")")
                .toList();
        List<String> parts = new ArrayList<>(visible.subList(0, Math.min(MAX_NAMED, visible.size())));
        if (visible.size() > MAX_NAMED) {
            parts.add("at least " + (visible.size() - MAX_NAMED) + " more");
        }
        if (visible.size() < failures.size()) {
            parts.add("entries that this token may not read");
        }
        return String.join(", ", parts);
    }
}
