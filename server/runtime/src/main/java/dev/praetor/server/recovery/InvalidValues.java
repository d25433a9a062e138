package dev.praetor.server.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.Bytes;
import dev.praetor.base.syntax.SyntaxError;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.admission.KeyRules;
import dev.praetor.state.kv.KeyRange;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the stored values that a rule would reject, because they predate it or came from a snapshot. Parsing a large
 * store would outlast {@code doctor}'s timeout, so each search does a bounded part, the next one continues there, and
 * the results are remembered until their keys change. Thread-safe.
 */
final class InvalidValues {

    /** The bytes of values that one search parses. */
    static final int MAX_BYTES = 4 << 20;

    static final int MAX_FOUND = 100;

    /** What visiting a key costs, in bytes of a value. */
    private static final int KEY_COST = 16;

    @GuardedBy("this")
    private final Map<Bytes, Invalid> found = new TreeMap<>();

    /** The first key of the next search. */
    @GuardedBy("this")
    private Bytes next = Bytes.EMPTY;

    record Invalid(Bytes key, @Unsigned long modifyIndex, SyntaxError error) {}

    /** @param finished whether the search has reached the last key */
    record Result(List<Invalid> invalid, boolean finished) {}

    synchronized Result search(KeyRules rules, StateReader state) {
        for (Invalid known : List.copyOf(found.values())) {
            DirEntry entry = KeyReads.get(state, known.key());
            if (entry == null || !rules.validates(known.key())) {
                found.remove(known.key());
            } else if (entry.raftIndex().modifyIndex() != known.modifyIndex()
                    || rules.formatOf(known.key()) != known.error().syntax()) {
                check(rules, entry);
            }
        }
        boolean finished = advance(rules, state);
        return new Result(List.copyOf(found.values()), finished);
    }

    @GuardedBy("this")
    private boolean advance(KeyRules rules, StateReader state) {
        long work = 0;
        Bytes outer = null;
        for (KeyRule rule : rules.all()) {
            if (!Boolean.TRUE.equals(rule.validate())
                    || (outer != null && rule.prefix().startsWith(outer))) {
                continue;
            }
            outer = rule.prefix();
            Cursor<DirEntry> keys = KeyRange.of(state, outer).from(next);
            while (keys.next() && keys.value().key().startsWith(outer)) {
                DirEntry entry = keys.value();
                if (work >= MAX_BYTES) {
                    next = entry.key();
                    return false;
                }
                work += KEY_COST + (rules.validates(entry.key()) ? check(rules, entry) : 0);
            }
        }
        next = Bytes.EMPTY;
        return true;
    }

    /** Returns the number of bytes parsed. */
    @GuardedBy("this")
    private int check(KeyRules rules, DirEntry entry) {
        found.remove(entry.key());
        int length = entry.value() == null ? 0 : entry.value().length();
        if (length == 0 && entry.lockIndex() != 0) {
            // The rules let a lock be empty.
            return 0;
        }
        SyntaxError error = rules.check(entry);
        if (error != null && found.size() < MAX_FOUND) {
            found.put(entry.key(), new Invalid(entry.key(), entry.raftIndex().modifyIndex(), error));
        }
        return length;
    }
}
