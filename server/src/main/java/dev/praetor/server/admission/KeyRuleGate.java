package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.syntax.Syntax;
import dev.praetor.base.syntax.SyntaxError;
import dev.praetor.base.text.Excerpt;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a client's command that breaks one of the {@link KeyRules}. Only commands that store a value are checked, so
 * deletes and restores always pass. Thread-safe.
 *
 * @param quota receives the commands that pass
 */
public record KeyRuleGate(Consensus raft, PrefixLedger ledger, StoreQuota quota) {

    /** @param byLeader whether a leader task sent the command, and not a client */
    Reply<Submission> admit(Command command, long expectedTerm, boolean byLeader) {
        KeyRules rules = ledger.rules();
        if (rules.isEmpty() || byLeader) {
            return quota.admit(command, expectedTerm, byLeader);
        }
        KeyWrites writes = KeyWrites.of(command.request());
        boolean limited = false;
        for (TxnKVOp operation : writes.operations()) {
            DirEntry entry = operation.dirEnt();
            List<KeyRule> covering = KeyWrites.stores(operation) ? rules.covering(entry.key()) : List.of();
            if (covering.isEmpty()) {
                continue;
            }
            SyntaxError error = rules.validates(entry.key()) ? check(entry) : null;
            if (error != null) {
                return Reply.of(new Submission.NotAccepted(
                        ErrorCode.INVALID_VALUE,
                        "Invalid value for key " + quote(entry.key()) + ": " + error.message()));
            }
            limited |= covering.stream().anyMatch(rule -> rule.maxBytes() > 0);
        }
        if (!limited) {
            return quota.admit(command, expectedTerm, false);
        }
        return switch (ledger.claim(writes, raft::snapshot)) {
            case PrefixLedger.Full full -> reject(full);
            case PrefixLedger.Claim claim -> {
                PendingReply<Submission> reply = new PendingReply<>();
                Reply.defer(() -> quota.admit(command, expectedTerm, false)).whenDone(outcome -> {
                    ledger.release(claim);
                    reply.complete(outcome);
                });
                yield reply;
            }
        };
    }

    /** An unchanged value passes, so that a key that predates its rule can still be locked and released. */
    private @Nullable SyntaxError check(DirEntry entry) {
        Bytes value = KeyWrites.value(entry);
        DirEntry stored = KeyReads.get(raft.snapshot(), entry.key());
        return stored != null && KeyWrites.value(stored).equals(value)
                ? null
                : Syntax.check(entry.key().utf8(), value.array());
    }

    /** Starts like the store's own error, so that agents of earlier releases also respond with 507. */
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
