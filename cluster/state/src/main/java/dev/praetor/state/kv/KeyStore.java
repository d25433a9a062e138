package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.session.SessionCase;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes KV entries within a transaction (semantics.md rows 2.2 to 2.8). Runs on the apply thread. */
public final class KeyStore {

    private final Transaction transaction;

    public KeyStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /** The row of a key. */
    public @Nullable DirEntry get(Bytes key) {
        return KeyReads.get(transaction, key);
    }

    /** Sets a key's value, flags and lock index, keeping its lock holder. */
    public void set(DirEntry entry) {
        DirEntry existing = get(entry.key());
        write(entry, existing, entry.lockIndex(), existing == null ? "" : existing.session());
    }

    /** Sets a key if its modify index matches the entry's. Index 0 means that the key must not exist. */
    public boolean compareAndSet(DirEntry entry) {
        DirEntry existing = get(entry.key());
        @Unsigned long expected = entry.raftIndex().modifyIndex();
        boolean matches = existing == null
                ? expected == 0
                : expected != 0 && existing.raftIndex().modifyIndex() == expected;
        if (matches) {
            write(entry, existing, entry.lockIndex(), existing == null ? "" : existing.session());
        }
        return matches;
    }

    /** Sets a key and acquires its lock. Returns false if another session holds it. */
    public boolean lock(DirEntry entry) {
        requireSession(entry);
        if (!SessionCase.exists(transaction, entry.session())) {
            throw new CommandRejectedException("invalid session \"" + entry.session() + "\"");
        }
        DirEntry existing = get(entry.key());
        if (existing == null) {
            write(entry, null, 1, entry.session());
            return true;
        }
        if (existing.session().equals(entry.session())) {
            write(entry, existing, existing.lockIndex(), entry.session());
            return true;
        }
        if (!existing.session().isEmpty()) {
            return false;
        }
        write(entry, existing, existing.lockIndex() + 1, entry.session());
        return true;
    }

    /** Sets a key and releases its lock. Returns false unless the session holds it. */
    public boolean unlock(DirEntry entry) {
        requireSession(entry);
        DirEntry existing = get(entry.key());
        if (existing == null || !existing.session().equals(entry.session())) {
            return false;
        }
        write(entry, existing, existing.lockIndex(), "");
        return true;
    }

    private static void requireSession(DirEntry entry) {
        if (entry.session().isEmpty()) {
            throw new CommandRejectedException("missing session");
        }
    }

    private void write(DirEntry entry, @Nullable DirEntry existing, @Unsigned long lockIndex, String session) {
        endCandidate(entry.key());
        makePermanent(entry.key());
        Bytes value = entry.value() == null || entry.value().isEmpty() ? null : entry.value();
        if (existing == null) {
            put(new DirEntry(
                    lockIndex,
                    entry.key(),
                    entry.flags(),
                    value,
                    session,
                    new RaftIndex(transaction.index(), transaction.index())));
            return;
        }
        if (existing.lockIndex() == lockIndex
                && existing.flags() == entry.flags()
                && existing.session().equals(session)
                && Objects.equals(existing.value(), value)) {
            return;
        }
        put(new DirEntry(
                lockIndex,
                existing.key(),
                entry.flags(),
                value,
                session,
                new RaftIndex(existing.raftIndex().createIndex(), transaction.index())));
    }

    /** Also for a write that changes nothing, because writing the stored value is a way to overrule a candidate. */
    private void endCandidate(Bytes key) {
        Candidates.endIf(transaction, Candidate.WRITTEN, candidate -> candidate.changes(key));
    }

    private void makePermanent(Bytes key) {
        if (Deadlines.areMaintained(transaction)) {
            Deadlines.remove(transaction, key);
        }
    }

    private void put(DirEntry entry) {
        transaction.put(KeyTables.KEYS, entry);
    }

    /** Deletes a key, if it exists. */
    public void delete(Bytes key) {
        endCandidate(key);
        if (transaction.remove(KeyTables.KEYS, KeyTables.rowKey(Scope.LOCAL, key)) != null) {
            transaction.put(KeyTables.TOMBSTONES, new Tombstone(key, transaction.index()));
            makePermanent(key);
        }
    }

    /** Deletes a key if its modify index matches. Also returns true if the key does not exist. */
    public boolean compareAndDelete(Bytes key, @Unsigned long expected) {
        DirEntry existing = get(key);
        if (existing != null && existing.raftIndex().modifyIndex() != expected) {
            return false;
        }
        delete(key);
        return true;
    }

    /** Deletes all keys that begin with a prefix. */
    public void deleteTree(Bytes prefix) {
        Candidates.endIf(transaction, Candidate.WRITTEN, candidate -> candidate.changesUnder(prefix));
        List<Bytes> keys = new ArrayList<>();
        Cursor<DirEntry> cursor =
                transaction.table(KeyTables.KEYS).rows().prefix(KeyTables.rowKey(Scope.LOCAL, prefix));
        while (cursor.next()) {
            keys.add(cursor.value().key());
        }
        for (Bytes key : keys) {
            delete(key);
        }
    }

    /** Releases a lock whose session ended. Keeps the value and the deadline, and raises the modify index. */
    public void release(DirEntry held) {
        Deadline deadline = Deadlines.areMaintained(transaction) ? Deadlines.of(transaction, held) : null;
        if (deadline != null) {
            Deadlines.put(transaction, new Deadline(held.key(), deadline.millis(), transaction.index()));
        }
        put(new DirEntry(
                held.lockIndex(),
                held.key(),
                held.flags(),
                held.value(),
                "",
                new RaftIndex(held.raftIndex().createIndex(), transaction.index())));
    }
}
