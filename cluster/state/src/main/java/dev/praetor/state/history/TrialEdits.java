package dev.praetor.state.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.CanaryCodec;
import dev.praetor.model.candidate.CancelReason;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.TrialSummary;
import dev.praetor.model.history.TrialSummaryBuilder;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.kv.Candidates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Finds the candidates that a command started or ended. It never reads their entries, which hold the values. */
final class TrialEdits {

    /** The most bytes that msgpack adds to a key. */
    private static final int KEY_OVERHEAD = 3;

    /** Takes the place of a candidate's row in an {@link Edit}. */
    record Version(Bytes prefix, String id, TrialSummary summary) {}

    private TrialEdits() {}

    static List<Edit> of(CommandChanges command, Predicate<Bytes> excludedKeys) {
        CancelReason reason = command.command().request() instanceof CandidateTransition transition
                ? CancelReason.parse(transition.reason())
                : CancelReason.NONE;
        List<Edit> edits = new ArrayList<>();
        // A store ends its candidate twice, as written and then as stored. Only the first change still has the keys.
        Map<String, Version> running = new HashMap<>();
        command.forEach(Candidates.TABLE, change -> {
            StoredCandidate before = change.before();
            StoredCandidate after = change.after();
            if (after == null || !after.isRecorded()) {
                return;
            }
            Candidate candidate = after.candidate();
            if (before == null) {
                edits.add(new Edit(HistoryKind.TRIAL, null, started(candidate, excludedKeys)));
            } else if (!candidate.isActive()) {
                Version start = running.computeIfAbsent(candidate.id(), _ -> started(before.candidate(), excludedKeys));
                edits.add(new Edit(HistoryKind.TRIAL, start, ended(start, candidate.state(), reason)));
            }
        });
        return edits;
    }

    private static Version started(Candidate candidate, Predicate<Bytes> excludedKeys) {
        List<Bytes> allKeys =
                candidate.keys().stream().filter(excludedKeys.negate()).toList();
        List<Bytes> keys = truncate(allKeys, key -> key.length() + KEY_OVERHEAD);
        List<Canary> canaries = truncate(
                candidate.canaries(),
                canary -> HistoryObjects.encode(canary, CanaryCodec.INSTANCE).length());
        TrialSummary summary = new TrialSummaryBuilder()
                .message(candidate.message())
                .state(Candidate.ACTIVE)
                .keys(keys)
                .moreKeys(keys.size() < allKeys.size())
                .canaries(canaries)
                .moreCanaries(canaries.size() < candidate.canaries().size())
                .build();
        return new Version(candidate.prefix(), candidate.id(), summary);
    }

    private static Version ended(Version start, String state, CancelReason reason) {
        String outcome = switch (state) {
            case Candidate.STORED -> "stored";
            case Candidate.WRITTEN -> "canceled: one of its keys was written";
            case Candidate.CANARY_LEFT -> "failed: a canary deregistered, restarted or stopped using the change";
            case Candidate.EXPIRED -> "abandoned: the job stopped renewing it";
            default -> reason.outcome();
        };
        TrialSummary summary = TrialSummaryBuilder.from(start.summary())
                .state(state)
                .reason(reason.text())
                .outcome(outcome)
                .build();
        return new Version(start.prefix(), start.id(), summary);
    }

    private static <T> List<T> truncate(List<T> items, ToIntFunction<T> size) {
        long bytes = 0;
        for (int count = 0; count < items.size(); count++) {
            bytes += size.applyAsInt(items.get(count));
            if (bytes > TrialSummary.MAX_LIST_BYTES) {
                return items.subList(0, count);
            }
        }
        return items;
    }
}
