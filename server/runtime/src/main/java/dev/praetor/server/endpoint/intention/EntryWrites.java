package dev.praetor.server.endpoint.intention;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.intention.Intentions;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.config.StoredNames;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import org.jspecify.annotations.Nullable;

/**
 * Changes one intention by rewriting its destination's config entry, so the state machine needs to know only about
 * config entries. Changes to one destination run one at a time.
 */
final class EntryWrites {

    private final Proposals proposals;

    EntryWrites(Proposals proposals) {
        this.proposals = proposals;
    }

    @Nullable
    ServiceIntentionsConfigEntry stored(String destination) {
        return FindIntentions.entry(proposals.state(), destination);
    }

    /** Computes the new entry from the current one. */
    @FunctionalInterface
    interface Change {

        /**
         * Returns the new entry, which is validated afterwards.
         *
         * @param current {@code null} if there is no entry
         * @return an entry without sources to delete it, or {@code null} to change nothing
         * @throws RpcException if the change is invalid
         */
        @Nullable
        ServiceIntentionsConfigEntry of(@Nullable ServiceIntentionsConfigEntry current);
    }

    /**
     * Changes a service's entry.
     *
     * @param request the data that {@code change} keeps in memory
     * @param withIds whether the intentions keep their legacy IDs; a write by name removes all of them
     * @param permissions checked against the stored name
     * @return fails with {@link RpcException} if the change is rejected
     */
    Reply<Void> change(Object request, String destination, boolean withIds, Permissions permissions, Change change) {
        return proposals.holding(
                Precondition.onEntry(ServiceIntentionsConfigEntry.KIND, destination),
                request,
                held -> write(held, destination, withIds, permissions, change));
    }

    private static Reply<Void> write(
            Proposals proposals, String destination, boolean withIds, Permissions permissions, Change change) {
        StateSnapshot state = proposals.state();
        ServiceIntentionsConfigEntry current = FindIntentions.entry(state, destination);
        if (!StoredNames.mayWrite(permissions, Resource.INTENTION, destination, current, state)) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, IntentionPermissions.DENIED);
        }
        ServiceIntentionsConfigEntry next = change.of(current);
        if (next == null) {
            return Reply.done();
        }
        String padded = Intentions.paddedNameError(next, current);
        if (!padded.isEmpty()) {
            throw new RpcException(padded);
        }
        boolean hasSources = next.sources() != null && !next.sources().isEmpty();
        ConfigEntry written = hasSources ? EntryHash.withHash(validate(next, withIds)) : next;
        if (current != null
                && written.withHashAndIndex(current.hash(), current.raftIndex()).equals(current)) {
            return Reply.done();
        }
        String operation = hasSources ? ConfigEntryRequest.UPSERT : ConfigEntryRequest.DELETE;
        return proposals
                .by(permissions)
                .propose(
                        MessageType.CONFIG_ENTRY,
                        new ConfigEntryRequest("", operation, written, Responses.NO_TOKEN),
                        "")
                .then(_ -> Reply.done());
    }

    private static ServiceIntentionsConfigEntry validate(ServiceIntentionsConfigEntry entry, boolean withIds) {
        try {
            return withIds
                    ? EntryRules.validateLegacy(entry)
                    : (ServiceIntentionsConfigEntry) EntryRules.validate(entry);
        } catch (EntryException e) {
            throw new RpcException(e.message());
        }
    }
}
