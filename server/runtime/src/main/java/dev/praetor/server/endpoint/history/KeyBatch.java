package dev.praetor.server.endpoint.history;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.BatchLimits;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.modules.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the transaction of a rollback or sync. Owned by the thread that plans it. */
final class KeyBatch {

    private final StateSnapshot state;
    private final String outcome;
    private final Budget keys;
    private final Budget bytes;
    private final List<TxnOp> operations = new ArrayList<>();

    /**
     * @param write {@code rollback} or {@code sync}
     * @param outcome begins the message of a conflict
     */
    KeyBatch(StateSnapshot state, String write, String outcome) {
        this.state = state;
        this.outcome = outcome;
        Supplier<HistoryException> tooLarge = () -> HistoryException.tooLarge("The " + write
                + " would change too much; the limits are " + BatchLimits.TEXT + ". Use a longer prefix");
        keys = new Budget(BatchLimits.MAX_KEYS, tooLarge);
        bytes = new Budget(BatchLimits.MAX_BYTES, tooLarge);
    }

    /** Without this check, any caller could probe prefixes to learn which hidden keys have changed. */
    static void requireSomeAccess(Permissions permissions, Access access, NameFilter keys) {
        if (!AclFilters.allowsSomeKey(permissions.authorizer(), access, keys)) {
            throw permissions.denied(Resource.KEY, access, keys.name().toString());
        }
    }

    /** Counts a changed key against the {@link BatchLimits}. */
    void charge(Bytes key, @Nullable Bytes value) {
        keys.charge(1);
        bytes.charge((long) key.length() + (value == null ? 0 : value.length()));
    }

    /** Adds an operation, unless the key is locked. A check-and-set verb gets the key's current index. */
    void add(String verb, Bytes key, @Unsigned long flags, @Nullable Bytes value) {
        DirEntry current = KeyReads.get(state, key);
        if (current != null && !current.session().isEmpty()) {
            throw HistoryException.conflict(outcome + ": key " + GoQuote.quote(key.utf8()) + " is locked by a session");
        }
        DirEntry entry = new DirEntry(
                current == null ? 0 : current.lockIndex(),
                key,
                flags,
                value,
                "",
                new RaftIndex(0, current == null ? 0 : current.raftIndex().modifyIndex()));
        operations.add(new TxnOp(new TxnKVOp(verb, entry), null, null, null, null));
    }

    /** @param index the index of the journal view */
    WritePlan toPlan(@Unsigned long index) {
        return new WritePlan(
                index,
                operations.size(),
                operations.isEmpty()
                        ? null
                        : new Command(
                                MessageType.TXN, new TxnRequest("", List.copyOf(operations), Responses.NO_TOKEN)));
    }
}
