package dev.praetor.server.endpoint.history;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.RollbackRequest;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.Range;
import dev.praetor.server.journal.Selection;
import java.util.List;
import java.util.function.Predicate;

/** The check-and-set condition of a rollback or sync, according to the journal. */
final class CasGuard {

    private CasGuard() {}

    /** Enforces the request's {@code cas}, for the objects that the caller can see. */
    static void requireUnchanged(
            JournalView view, RollbackRequest request, Selection selection, Predicate<HistoryRecord> visible) {
        if (request.checked()) {
            requireUnchanged(view, request.cas(), selection, visible, "Nothing was rolled back");
        }
    }

    /**
     * Throws if a visible object changed after an index.
     *
     * @param outcome begins the error message
     */
    static void requireUnchanged(
            JournalView view,
            @Unsigned long index,
            Selection selection,
            Predicate<HistoryRecord> visible,
            String outcome) {
        @Unsigned long cas = view.resolve("cas", Long.toUnsignedString(index), selection.sections());
        List<HistoryRecord> later = view.page(selection, Range.of(cas, view.index(), false), visible, 1)
                .records();
        view.requireRecords(cas, selection.sections());
        if (!later.isEmpty()) {
            throw changed(
                    outcome,
                    GoQuote.quote(later.getFirst().name().utf8()),
                    later.getFirst().index(),
                    cas);
        }
        requireNoRestore(view, cas, outcome);
    }

    static void requireNoRestore(JournalView view, @Unsigned long cas, String outcome) {
        if (cas < view.state().floor()) {
            throw HistoryException.conflict(outcome + SyncRequest.RESTORED_AFTER + cas);
        }
    }

    static HistoryException changed(String outcome, String object, @Unsigned long index, @Unsigned long cas) {
        return HistoryException.conflict(
                outcome + ": " + object + " changed at index " + index + ", after cas index " + cas);
    }
}
