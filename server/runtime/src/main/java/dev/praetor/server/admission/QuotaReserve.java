package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.tree.Cursor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a command may grow the state beyond the quota. Pure.
 *
 * <p><b>Problem.</b> Applications must be able to elect a new leader in a full store. Vault, for example, creates a
 * session, acquires its lock, and advertises its address in a transaction that is <em>fenced</em> by
 * {@code check-session}. But the application that filled the store is still running, and it may use sessions, locks and
 * fenced writes too. Vault itself fences every write. With one reserve for all of these, the retries of that
 * application would fill it within minutes.
 *
 * <p><b>Invariant.</b> Each level reaches further than the one before, so commands of a lower level cannot take its
 * last part. The two highest levels admit only commands that do not add up when a client repeats them.
 *
 * <p><b>Rejected alternative.</b> An allowance for each session or acquisition is renewed by a client that locks in a
 * loop. An allowance for each lock is used up by its holder's ordinary writes.
 */
enum QuotaReserve {
    NONE(0),

    /** Small fenced transactions, with which a new leader may record that it has taken over. */
    FENCED(4),

    /** Health updates, leader tasks, commands that will probably fail, and small sessions and locks. */
    GENERAL(8),

    /** Replicated permissions and intentions, because a restriction may need more room than the version that it replaces. */
    ACCESS_RULES(9),

    /** A small session that {@link CandidateSessions} admits once the general reserve is full. */
    CANDIDATE(10),

    /** Acquiring an existing lock, and Vault's leader advertisement. */
    FAILOVER(11);

    /** The unit of the levels is this part of the quota. */
    private static final int DIVISOR = 64;

    /** The largest growth of a session, lock or fenced transaction that may use a reserve. */
    static final int MAX_BYTES = 4_096;

    /** A new holder's name may be longer than its predecessor's, up to this many bytes. */
    private static final int SHORT_LOCK_VALUE = 256;

    /** Vault deletes its predecessors' advertisements only after it has written its own. */
    private static final int MAX_ADVERTISEMENTS = 32;

    private static final Bytes ADVERTISEMENTS = Bytes.of("leader/");

    private final int units;

    QuotaReserve(int units) {
        this.units = units;
    }

    long bytes(long quota) {
        return quota * units / DIVISOR;
    }

    /** @param byLeader whether a leader task proposed the command */
    static QuotaReserve of(Command command, Growth growth, boolean byLeader, StateSnapshot state) {
        if (byLeader && changesAccess(command.request(), state)) {
            return ACCESS_RULES;
        }
        QuotaReserve usual = byLeader || growth.kind() != Growth.Kind.DATA ? GENERAL : NONE;
        QuotaReserve election = growth.bytes() <= MAX_BYTES ? forElection(command.request(), state) : NONE;
        return election.units > usual.units ? election : usual;
    }

    /** A new token restricts nothing, and new tokens are what most often fills a store. */
    private static boolean changesAccess(Record request, StateSnapshot state) {
        return switch (request) {
            case ACLPolicyBatchSetRequest _, ACLRoleBatchSetRequest _ -> true;
            case ACLTokenBatchSetRequest batch
            when batch.tokens() != null ->
                batch.tokens().stream()
                        .allMatch(token ->
                                state.table(AclTables.TOKENS).rows().get(AclTables.key(token.accessorId())) != null);
            case ConfigEntryRequest write -> write.entry() instanceof ServiceIntentionsConfigEntry;
            default -> false;
        };
    }

    private static QuotaReserve forElection(Record request, StateSnapshot state) {
        return switch (request) {
            case SessionRequest _ -> GENERAL;
            case KVSRequest write
            when write.op().equals("lock") -> takesOver(write.dirEnt(), state) ? FAILOVER : GENERAL;
            case KVSRequest write when write.op().equals("unlock") -> GENERAL;
            case TxnRequest transaction when transaction.ops() != null -> forTransaction(transaction.ops(), state);
            default -> NONE;
        };
    }

    /** Whether a session's only lock is one that has been held before, so that releasing it returns the room. */
    private static boolean takesOver(DirEntry lock, StateSnapshot state) {
        DirEntry stored = KeyReads.get(state, lock.key());
        return stored != null
                && stored.lockIndex() != 0
                && value(lock).length()
                        <= Math.max(SHORT_LOCK_VALUE, value(stored).length())
                && !state.table(KeyTables.KEYS)
                        .rows(KeyTables.KEYS_BY_SESSION)
                        .prefix(new KeyBuilder().name(lock.session()).build())
                        .next();
    }

    private static QuotaReserve forTransaction(List<TxnOp> operations, StateSnapshot state) {
        DirEntry fence = find(operations, "check-session");
        DirEntry lock = fence == null ? null : KeyReads.get(state, fence.key());
        if (lock == null || lock.session().isEmpty()) {
            return NONE;
        }
        DirEntry write = find(operations, "set");
        return operations.size() == 2 && write != null && advertises(write.key(), lock, state) ? FAILOVER : FENCED;
    }

    /** Whether a key is {@code DIRECTORY/leader/ID}, for a lock in {@code DIRECTORY} whose value is {@code ID}. */
    private static boolean advertises(Bytes key, DirEntry lock, StateSnapshot state) {
        int end = lock.key().length();
        while (end > 0 && lock.key().at(end - 1) != '/') {
            end--;
        }
        int idStart = end + ADVERTISEMENTS.length();
        if (key.length() <= idStart
                || !key.startsWith(lock.key().slice(0, end))
                || !key.slice(end, idStart).equals(ADVERTISEMENTS)
                || !key.slice(idStart, key.length()).equals(value(lock))) {
            return false;
        }
        Cursor<DirEntry> others = state.table(KeyTables.KEYS)
                .rows()
                .prefix(new KeyBuilder().raw(key.slice(0, idStart).array()).build());
        int count = 0;
        while (count < MAX_ADVERTISEMENTS && others.next()) {
            count++;
        }
        return count < MAX_ADVERTISEMENTS;
    }

    private static @Nullable DirEntry find(List<TxnOp> operations, String verb) {
        for (TxnOp operation : operations) {
            if (operation.kv() != null && operation.kv().verb().equals(verb)) {
                return operation.kv().dirEnt();
            }
        }
        return null;
    }

    private static Bytes value(DirEntry entry) {
        return entry.value() == null ? Bytes.EMPTY : entry.value();
    }
}
