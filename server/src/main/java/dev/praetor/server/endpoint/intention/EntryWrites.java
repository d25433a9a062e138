package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.config.StoredNames;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.modules.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Changes one intention by rewriting its destination's config entry. The whole entry is proposed with check-and-set,
 * and the change is retried on a conflict. The state machine therefore needs to know only about config entries.
 */
final class EntryWrites {

    private final Proposals proposals;

    EntryWrites(Proposals proposals) {
        this.proposals = proposals;
    }

    /** Computes the new entry from the current one. */
    @FunctionalInterface
    interface Change {

        /**
         * Returns the new entry, which is validated afterwards.
         *
         * @param present {@code null} if there is no entry
         * @return an entry without sources to delete it, or {@code null} to change nothing
         * @throws RpcException if the change is invalid
         */
        @Nullable
        ServiceIntentionsConfigEntry of(@Nullable ServiceIntentionsConfigEntry present);
    }

    /**
     * Changes a service's entry.
     *
     * @param withIds whether the intentions keep their legacy IDs; a write by name removes all of them
     * @param permissions checked against the stored name on every attempt
     * @return fails with {@link RpcException} if the change is rejected
     */
    Reply<Void> change(String destination, boolean withIds, Permissions permissions, Change change) {
        StateSnapshot state = proposals.state();
        ServiceIntentionsConfigEntry present = FindIntentions.entry(state, destination);
        if (!StoredNames.mayWrite(permissions, Resource.INTENTION, destination, present, state)) {
            throw new RpcException(IntentionPermissions.DENIED);
        }
        ServiceIntentionsConfigEntry next = change.of(present);
        if (next == null) {
            return Reply.done();
        }
        @Unsigned long index = present == null ? 0 : present.raftIndex().modifyIndex();
        boolean remains = next.sources() != null && !next.sources().isEmpty();
        ConfigEntry written = remains ? EntryHash.hashed(checked(next, withIds)) : next;
        if (present != null
                && written.stored(present.hash(), present.raftIndex()).equals(present)) {
            return Reply.done();
        }
        String operation = remains ? ConfigEntryRequest.UPSERT_CAS : ConfigEntryRequest.DELETE_CAS;
        return proposals
                .propose(
                        MessageType.CONFIG_ENTRY,
                        new ConfigEntryRequest(
                                "",
                                operation,
                                written.stored(written.hash(), new RaftIndex(0, index)),
                                Responses.NO_TOKEN),
                        "")
                .then(applied -> Boolean.TRUE.equals(applied.result())
                        ? Reply.done()
                        : change(destination, withIds, permissions, change));
    }

    private static ServiceIntentionsConfigEntry checked(ServiceIntentionsConfigEntry entry, boolean withIds) {
        try {
            return withIds
                    ? EntryRules.checkedWithIds(entry)
                    : (ServiceIntentionsConfigEntry) EntryRules.checked(entry);
        } catch (EntryException e) {
            throw new RpcException(e.text());
        }
    }
}
