package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes and deletes config entries after checking permissions on the stored entry. Thread-safe. */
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
        return holding(entry, permissions, held -> held.checkAndUpsert(datacenter, entry, cas, permissions));
    }

    private Reply<Boolean> checkAndUpsert(String datacenter, ConfigEntry entry, boolean cas, Permissions permissions) {
        StateSnapshot state = proposals.state();
        ConfigEntry stored = stored(entry, state);
        EntryPermissions.requireWriteStored(permissions, entry, stored, state);
        if (stored != null && isSame(entry, stored)) {
            return Reply.of(true);
        }
        return propose(datacenter, cas ? ConfigEntryRequest.UPSERT_CAS : ConfigEntryRequest.UPSERT, entry);
    }

    /** Deletes an entry, like {@link #upsert}. An entry that does not exist counts as deleted. */
    Reply<Boolean> delete(String datacenter, ConfigEntry entry, boolean cas, Permissions permissions) {
        return holding(entry, permissions, held -> held.checkAndDelete(datacenter, entry, cas, permissions));
    }

    private Reply<Boolean> checkAndDelete(String datacenter, ConfigEntry entry, boolean cas, Permissions permissions) {
        StateSnapshot state = proposals.state();
        ConfigEntry stored = stored(entry, state);
        if (stored == null) {
            return Reply.of(true);
        }
        EntryPermissions.requireWriteStored(permissions, entry, stored, state);
        return propose(datacenter, cas ? ConfigEntryRequest.DELETE_CAS : ConfigEntryRequest.DELETE, entry);
    }

    private static @Nullable ConfigEntry stored(ConfigEntry entry, StateSnapshot state) {
        return new GetConfigEntry(entry.kind(), entry.name()).run(state).value();
    }

    /** A write that changes nothing is skipped, so that it wakes no blocking query. */
    static boolean isSame(ConfigEntry entry, ConfigEntry stored) {
        ConfigEntry comparable = entry instanceof ControlledEntry controlled ? controlled.withStatusOf(stored) : entry;
        return comparable.withHashAndIndex(stored.hash(), stored.raftIndex()).equals(stored);
    }

    private Reply<Boolean> holding(
            ConfigEntry entry, Permissions permissions, Function<CheckedWrites, Reply<Boolean>> write) {
        return EntryPermissions.mayWriteAll(permissions, entry)
                ? write.apply(this)
                : proposals.holding(
                        Precondition.onEntry(entry.kind(), entry.name()),
                        entry,
                        held -> write.apply(new CheckedWrites(held)));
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
