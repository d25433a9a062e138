package dev.praetor.state.config;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes or deletes a config entry. Returns whether it did, or nothing for an unconditional delete. */
public final class ApplyConfigEntry implements CommandHandler<ConfigEntryRequest> {

    @Override
    public @Nullable Object apply(ConfigEntryRequest command, Transaction transaction) {
        ConfigEntry entry = command.entry();
        if (entry == null) {
            throw new CommandRejectedException("config entry is nil");
        }
        EntryStore store = new EntryStore(transaction);
        @Unsigned long index = entry.raftIndex().modifyIndex();
        switch (command.op()) {
            case ConfigEntryRequest.UPSERT -> {
                store.set(entry);
                return true;
            }
            case ConfigEntryRequest.UPSERT_CAS -> {
                boolean unchanged = store.isUnchanged(entry, index);
                if (unchanged) {
                    store.set(entry);
                }
                return unchanged;
            }
            case ConfigEntryRequest.UPSERT_WITH_STATUS_CAS -> {
                boolean unchanged = store.isUnchanged(entry, index);
                if (unchanged) {
                    store.setWithStatus(entry);
                }
                return unchanged;
            }
            case ConfigEntryRequest.DELETE_CAS -> {
                boolean unchanged = index != 0 && store.isUnchanged(entry, index);
                if (unchanged) {
                    store.delete(entry);
                }
                return unchanged;
            }
            case ConfigEntryRequest.DELETE -> {
                store.delete(entry);
                return null;
            }
            default -> throw new CommandRejectedException("invalid config entry operation type: " + command.op());
        }
    }
}
