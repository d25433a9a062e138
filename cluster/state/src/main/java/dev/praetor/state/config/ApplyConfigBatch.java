package dev.praetor.state.config;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes several config entries and then validates each against the result, so that entries that depend on each other
 * can change together. Returns true, false if a check-and-set failed, or a {@link Rejection}.
 */
public final class ApplyConfigBatch implements CommandHandler<ConfigBatchRequest> {

    /** The first invalid entry, by its zero-based position. Nothing was written. */
    public record Rejection(int position, String error) {}

    @Override
    public Object apply(ConfigBatchRequest command, Transaction transaction) {
        List<ConfigEntryRequest> writes = command.writesOrEmpty();
        if (writes.size() > ConfigBatchRequest.MAX_ENTRIES) {
            throw new CommandRejectedException(Objects.requireNonNull(command.exceededLimit()));
        }
        transaction.protect();
        EntryStore store = new EntryStore(transaction);
        EntryLookup stored = ConfigTables.lookup(transaction);
        List<ConfigEntry> entries = new ArrayList<>();
        List<@Nullable ConfigEntry> replaced = new ArrayList<>();
        for (ConfigEntryRequest write : writes) {
            ConfigEntry entry = write.entry();
            boolean cas = write.op().equals(ConfigEntryRequest.UPSERT_CAS);
            if (entry == null || !(cas || write.op().equals(ConfigEntryRequest.UPSERT))) {
                throw new CommandRejectedException("a batch can only upsert config entries");
            }
            if (cas && !store.isUnchanged(entry, entry.raftIndex().modifyIndex())) {
                return false;
            }
            // Loading a snapshot fills in a missing hash, so a replica that never loaded one would differ.
            entries.add(entry.hash() == 0 ? EntryHash.withHash(entry) : entry);
            replaced.add(stored.find(entry.kind(), entry.name()));
        }
        entries.forEach(store::setUnchecked);
        ChainChecks chains = ChainChecks.forBatch(transaction, entries, replaced);
        for (int position = 0; position < entries.size(); position++) {
            try {
                EntryChecks.validate(transaction, entries.get(position), replaced.get(position), chains);
            } catch (CommandRejectedException invalid) {
                transaction.rollback();
                return new Rejection(position, invalid.text());
            }
        }
        return true;
    }
}
