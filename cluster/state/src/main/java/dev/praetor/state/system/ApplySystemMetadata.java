package dev.praetor.state.system;

import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Writes or deletes a system metadata entry. Returns nothing. */
public final class ApplySystemMetadata implements CommandHandler<SystemMetadataRequest> {

    @Override
    public @Nullable Object apply(SystemMetadataRequest command, Transaction transaction) {
        SystemMetadataEntry entry = command.entry();
        SystemMetadataEntry existing = SystemMetadata.get(transaction, entry.key());
        switch (command.op()) {
            case SystemMetadataRequest.UPSERT -> {
                @Unsigned
                long created = existing == null
                        ? transaction.index()
                        : existing.raftIndex().createIndex();
                RaftIndex indexes = new RaftIndex(created, transaction.index());
                SystemMetadata.put(transaction, new SystemMetadataEntry(entry.key(), entry.value(), indexes));
            }
            case SystemMetadataRequest.DELETE -> {
                @Unsigned long expected = entry.raftIndex().modifyIndex();
                if (existing != null
                        && (expected == 0 || expected == existing.raftIndex().modifyIndex())) {
                    SystemMetadata.remove(transaction, entry.key());
                }
            }
            default -> throw new CommandRejectedException("Invalid system metadata operation: " + command.op());
        }
        return null;
    }
}
