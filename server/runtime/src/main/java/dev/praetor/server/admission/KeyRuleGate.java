package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.table.HeapSize;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Rejects a client's command that breaks one of the {@link KeyRules}. Only commands that store a value are checked, so
 * deletes and restores always pass. Thread-safe.
 */
public final class KeyRuleGate {

    /** The memory of a waiting write besides its request. */
    private static final int WRITE_BYTES = 2_048;

    private final Consensus raft;
    private final PrefixLedger ledger;
    private final StoreQuota quota;
    private final SyntaxQueue syntax;

    /**
     * @param quota receives the commands that pass
     * @param parser the thread for syntax checks
     */
    public KeyRuleGate(Consensus raft, PrefixLedger ledger, StoreQuota quota, Executor parser) {
        this.raft = raft;
        this.ledger = ledger;
        this.quota = quota;
        syntax = new SyntaxQueue(parser, HeapShare.SYNTAX_CHECKS.bytes());
    }

    /** @param byLeader whether a leader task sent the command, and not a client */
    Reply<Submission> admit(Command command, long expectedTerm, boolean byLeader) {
        if (ledger.rules().isEmpty() || byLeader) {
            return quota.admit(command, expectedTerm, byLeader);
        }
        return enforce(command, () -> quota.admit(command, expectedTerm, false));
    }

    /** Like {@link #admit}, but ends in {@link StoreQuota#dryRun}. */
    Reply<Submission> dryRun(Command command) {
        return enforce(command, () -> quota.dryRun(command));
    }

    private Reply<Submission> enforce(Command command, Supplier<Reply<Submission>> passed) {
        KeyRules rules = ledger.rules();
        KeyWrites writes = KeyWrites.of(command.request());
        List<DirEntry> unchecked = new ArrayList<>();
        boolean limited = false;
        for (TxnKVOp operation : writes.operations()) {
            if (KeyWrites.stores(operation)) {
                DirEntry entry = operation.dirEnt();
                limited |= !rules.limiting(entry.key()).isEmpty();
                if (rules.validates(entry.key()) && needsCheck(operation)) {
                    unchecked.add(entry);
                }
            }
        }
        Supplier<Reply<Submission>> next = limited ? () -> admitWithinLimits(writes, passed) : passed;
        if (unchecked.isEmpty()) {
            return next.get();
        }
        Bytes prefix = rules.covering(unchecked.getFirst().key()).getLast().prefix();
        return syntax.check(rules, prefix, unchecked, WRITE_BYTES + HeapSize.of(command.request()))
                .then(result -> switch (result) {
                    case SyntaxQueue.Valid valid -> next.get();
                    case SyntaxQueue.Invalid invalid -> reject(invalid);
                    case SyntaxQueue.Busy busy -> reject(prefix, busy);
                });
    }

    private Reply<Submission> admitWithinLimits(KeyWrites writes, Supplier<Reply<Submission>> passed) {
        return switch (ledger.claim(writes, raft::snapshot)) {
            case PrefixLedger.Full full -> reject(full);
            case PrefixLedger.Claim claim -> {
                PendingReply<Submission> reply = new PendingReply<>();
                Reply.defer(passed).whenDone(outcome -> {
                    ledger.release(claim);
                    reply.complete(outcome);
                });
                yield reply;
            }
        };
    }

    /**
     * An unchanged value passes, so that a key that predates its rule can still be locked and released. So does a lock
     * operation without a value, which is how many clients send it.
     */
    private boolean needsCheck(TxnKVOp operation) {
        DirEntry entry = operation.dirEnt();
        boolean isOfLock = operation.verb().equals("lock") || operation.verb().equals("unlock");
        if (isOfLock && KeyWrites.value(entry).isEmpty()) {
            return false;
        }
        DirEntry stored = KeyReads.get(raft.snapshot(), entry.key());
        return stored == null || !KeyWrites.value(stored).equals(KeyWrites.value(entry));
    }

    private static Reply<Submission> reject(SyntaxQueue.Invalid invalid) {
        return Reply.of(new Submission.NotAccepted(
                ErrorCode.INVALID_VALUE,
                "Invalid value for key " + quote(invalid.key()) + ": "
                        + invalid.error().message()));
    }

    private static Reply<Submission> reject(Bytes prefix, SyntaxQueue.Busy busy) {
        return Reply.of(new Submission.NotAccepted(
                ErrorCode.RATE_LIMITED,
                "RPC rate limit exceeded: the writes under " + quote(prefix)
                        + " that wait for a syntax check exceed the limit of " + busy.limit()
                        + " bytes; try again later"));
    }

    /** Starts like the store's own error, so that agents respond with 507. */
    private static Reply<Submission> reject(PrefixLedger.Full full) {
        return Reply.of(new Submission.NotAccepted(
                ErrorCode.STORE_FULL,
                "State store quota exceeded: the prefix " + quote(full.rule().prefix()) + " would use " + full.needed()
                        + " bytes, but its max_bytes is " + full.rule().maxBytes()
                        + "; delete keys under it, or raise the limit in key_rules"));
    }

    private static String quote(Bytes name) {
        return GoQuote.quote(Excerpt.of(name.utf8()));
    }
}
