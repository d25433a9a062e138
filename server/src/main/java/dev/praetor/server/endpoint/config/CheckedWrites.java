package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.modules.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes config entries after checking permissions on the stored entry. If the token is limited to some
 * names, the command is a check-and-set against the entry that was checked, and is repeated on a conflict: a concurrent
 * write cannot make it overwrite a protected entry. Thread-safe.
 */
final class CheckedWrites {

    private final Proposals proposals;

    CheckedWrites(Proposals proposals) {
        this.proposals = proposals;
    }

    /**
     * Writes an entry.
     *
     * @param cas whether the caller requested a check-and-set against the entry's modify index
     * @return false if that check failed
     */
    Reply<Boolean> upsert(String datacenter, ConfigEntry entry, boolean cas, Permissions permissions) {
        StateSnapshot state = proposals.state();
        ConfigEntry stored = stored(entry, state);
        EntryPermissions.requireWriteStored(permissions, entry, stored, state);
        if (stored != null && isSame(entry, stored)) {
            return Reply.of(true);
        }
        if (EntryPermissions.mayWriteAll(permissions, entry)) {
            return propose(datacenter, cas ? ConfigEntryRequest.UPSERT_CAS : ConfigEntryRequest.UPSERT, entry);
        }
        return proposeAgainst(stored, datacenter, ConfigEntryRequest.UPSERT_CAS, entry, cas)
                .then(succeeded ->
                        succeeded || cas ? Reply.of(succeeded) : upsert(datacenter, entry, false, permissions));
    }

    /** Deletes an entry, like {@link #upsert}. An entry that does not exist counts as deleted. */
    Reply<Boolean> delete(String datacenter, ConfigEntry entry, boolean cas, Permissions permissions) {
        StateSnapshot state = proposals.state();
        ConfigEntry stored = stored(entry, state);
        if (stored == null) {
            return Reply.of(true);
        }
        EntryPermissions.requireWriteStored(permissions, entry, stored, state);
        if (EntryPermissions.mayWriteAll(permissions, entry)) {
            return propose(datacenter, cas ? ConfigEntryRequest.DELETE_CAS : ConfigEntryRequest.DELETE, entry);
        }
        return proposeAgainst(stored, datacenter, ConfigEntryRequest.DELETE_CAS, entry, cas)
                .then(succeeded ->
                        succeeded || cas ? Reply.of(succeeded) : delete(datacenter, entry, false, permissions));
    }

    private static @Nullable ConfigEntry stored(ConfigEntry entry, StateSnapshot state) {
        return new GetConfigEntry(entry.kind(), entry.name()).run(state).value();
    }

    /** A write that changes nothing is skipped, so that it wakes no blocking query. */
    static boolean isSame(ConfigEntry entry, ConfigEntry stored) {
        ConfigEntry comparable = entry instanceof ControlledEntry controlled ? controlled.withStatusOf(stored) : entry;
        return comparable.withHashAndIndex(stored.hash(), stored.raftIndex()).equals(stored);
    }

    private Reply<Boolean> proposeAgainst(
            @Nullable ConfigEntry checked, String datacenter, String operation, ConfigEntry entry, boolean cas) {
        @Unsigned long index = checked == null ? 0 : checked.raftIndex().modifyIndex();
        if (cas && entry.raftIndex().modifyIndex() != index) {
            return Reply.of(false);
        }
        return propose(datacenter, operation, entry.withHashAndIndex(entry.hash(), new RaftIndex(0, index)));
    }

    private Reply<Boolean> propose(String datacenter, String operation, ConfigEntry entry) {
        return proposals
                .propose(
                        MessageType.CONFIG_ENTRY,
                        new ConfigEntryRequest(datacenter, operation, entry, Responses.NO_TOKEN),
                        "")
                .map(applied -> !Boolean.FALSE.equals(applied.result()));
    }
}
