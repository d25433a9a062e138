package dev.praetor.state.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes config entries within a transaction (semantics.md row 12.9). Runs on the apply thread. */
public final class EntryStore {

    private final Transaction transaction;

    public EntryStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /**
     * Adds or replaces an entry.
     *
     * @throws CommandRejectedException before any write, if it conflicts with other entries
     */
    void set(ConfigEntry entry) {
        ConfigEntry existing = find(entry);
        ConfigEntry written = entry instanceof ControlledEntry controlled ? controlled.withStatusOf(existing) : entry;
        put(written, existing);
    }

    /** Like {@link #set}, but also writes the controller status. */
    void setWithStatus(ConfigEntry entry) {
        put(entry, find(entry));
    }

    /** Like {@link #set}, for a caller that validates the entry afterwards. */
    void setUnchecked(ConfigEntry entry) {
        ConfigEntry existing = find(entry);
        store(entry instanceof ControlledEntry controlled ? controlled.withStatusOf(existing) : entry, existing);
    }

    private void put(ConfigEntry entry, @Nullable ConfigEntry existing) {
        EntryChecks.validate(transaction, entry, existing);
        store(entry, existing);
    }

    private void store(ConfigEntry entry, @Nullable ConfigEntry existing) {
        long created =
                existing == null ? transaction.index() : existing.raftIndex().createIndex();
        transaction.put(
                ConfigTables.ENTRIES,
                entry.withHashAndIndex(entry.hash(), new RaftIndex(created, transaction.index())));
    }

    /**
     * Deletes an entry if it exists.
     *
     * @throws CommandRejectedException if other entries depend on it
     */
    void delete(ConfigEntry entry) {
        ConfigEntry existing = find(entry);
        if (existing == null) {
            return;
        }
        EntryChecks.requireUnused(transaction, existing);
        transaction.remove(ConfigTables.ENTRIES, ConfigTables.key(Scope.LOCAL, entry.kind(), entry.name()));
    }

    /** Returns whether the stored modify index equals {@code index}. A missing entry has index 0. */
    boolean isUnchanged(ConfigEntry entry, @Unsigned long index) {
        ConfigEntry existing = find(entry);
        return index == (existing == null ? 0 : existing.raftIndex().modifyIndex());
    }

    private @Nullable ConfigEntry find(ConfigEntry entry) {
        return transaction
                .table(ConfigTables.ENTRIES)
                .rows()
                .get(ConfigTables.key(Scope.LOCAL, entry.kind(), entry.name()));
    }
}
