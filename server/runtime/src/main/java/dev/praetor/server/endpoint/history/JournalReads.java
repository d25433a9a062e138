package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.journal.Journal;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.watch.Watches;
import java.util.function.Function;

/**
 * Runs reads of the journal off the event loops, once the journal has caught up with the published state. Thread-safe.
 */
public record JournalReads(Journal journal, Consensus consensus, Watches watches) {

    /**
     * Applies a function to a view that includes every write in this server's published state.
     *
     * @param consistent whether to confirm leadership first
     * @return fails with an {@link RpcException} that {@link HistoryException#of} recognizes if the function throws
     *     a {@link HistoryException}
     */
    public <R> Reply<R> read(boolean consistent, Function<JournalView, R> function) {
        Reply<Void> confirmed = consistent ? consensus.readIndex() : Reply.done();
        return confirmed
                .then(_ -> {
                    @Unsigned long published = consensus.snapshot().index();
                    return journal.when(() -> journal.index() >= published);
                })
                .then(_ -> watches.onReadExecutor())
                .map(_ -> {
                    try {
                        return function.apply(journal.view());
                    } catch (HistoryException rejected) {
                        throw toRpcError(rejected);
                    }
                });
    }

    static RpcException toRpcError(HistoryException rejected) {
        return RpcException.from(rejected);
    }
}
