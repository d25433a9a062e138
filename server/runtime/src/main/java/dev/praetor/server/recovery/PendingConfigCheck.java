package dev.praetor.server.recovery;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.journal.JournalView;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.report.ListReports;
import dev.praetor.state.table.Scope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The check of {@code doctor} for instances that serve requests but have stopped following their configuration. The state
 * has no times, so the journal tells which changes are old. Stateless.
 */
final class PendingConfigCheck {

    private static final String PATIENCE = "30s";
    private static final int MAX_NAMED = 10;

    private PendingConfigCheck() {}

    /** May block on the disk. */
    static Optional<Observation> of(JournalView journal, Authorizer authorizer) {
        try {
            StateSnapshot state = journal.state();
            List<InstanceReport> pending = new ListReports("", false, "", "")
                    .run(state).value().stream()
                            .filter(report ->
                                    KeyReads.isKnownToDiffer(state, Bytes.of(report.prefix()), report.index()))
                            .toList();
            @Unsigned long old = pending.isEmpty() ? 0 : journal.resolve("at", PATIENCE, List.of());
            Map<String, Long> due = new HashMap<>();
            return of(
                    pending,
                    prefix -> due.computeIfAbsent(prefix, _ -> lastChangeUntil(state, Bytes.of(prefix), old)),
                    authorizer);
        } catch (HistoryException unknownAge) {
            return Optional.empty();
        }
    }

    private static @Unsigned long lastChangeUntil(StateSnapshot state, Bytes prefix, @Unsigned long limit) {
        @Unsigned long last = KeyReads.lastChange(state, prefix);
        return last <= limit
                ? last
                : KeyReads.list(state, Scope.LOCAL, prefix).stream()
                        .mapToLong(entry -> entry.raftIndex().modifyIndex())
                        .filter(index -> index <= limit)
                        .max()
                        .orElse(0);
    }

    /** @param due returns the index that a prefix's followers should have reached by now */
    static Optional<Observation> of(List<InstanceReport> pending, ToLongFunction<String> due, Authorizer authorizer) {
        List<String> names = pending.stream()
                .filter(report -> !report.health().equals(HealthCheck.CRITICAL) && !report.isStopped())
                .filter(report -> !report.covers(due.applyAsLong(report.prefix())))
                .map(report -> RejectedConfigCheck.isVisible(report, authorizer)
                        ? quote(report.serviceId()) + " on " + quote(report.node()) + " under " + quote(report.prefix())
                        : "an instance whose service or keys this token may not read")
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Problem.CONFIG_PENDING.observed("A configuration change has been pending for over "
                + PATIENCE + ": "
                + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "")));
    }

    private static String quote(String name) {
        return GoQuote.quote(Excerpt.of(name));
    }
}
