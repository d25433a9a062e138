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
import dev.praetor.server.auth.Rights;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.config.StoredNames;
import dev.praetor.server.route.RpcException;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.MessageType;
import dev.praetor.state.config.FindIntentions;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entry that holds the intentions of a service with one of them changed. The log gets the whole entry, which is compared with the one that the change was
 * made from: when somebody else changed that meanwhile, the change is made again. So servers that know configuration entries need not know of intentions.
 */
final class EntryWrites {

    private final Proposals proposals;

    EntryWrites(Proposals proposals) {
        this.proposals = proposals;
    }

    /** Makes the entry that is to be of the one that is. */
    @FunctionalInterface
    interface Change {

        /**
         * The entry that is to be. It is checked afterwards.
         *
         * @param present {@code null} when there is none
         * @return without any source when the entry is to go; {@code null} to leave everything as it is
         * @throws RpcException when the change cannot be made
         */
        @Nullable
        ServiceIntentionsConfigEntry of(@Nullable ServiceIntentionsConfigEntry present);
    }

    /**
     * Changes the entry of a service.
     *
     * @param withIds whether its intentions keep their IDs; all of them lose them with a change by somebody who knows none
     * @param rights checked against the stored name on every attempt
     * @return answers nothing; fails with {@link RpcException} when the change is refused
     */
    Reply<Void> change(String destination, boolean withIds, Rights rights, Change change) {
        StateSnapshot state = proposals.state();
        ServiceIntentionsConfigEntry present = FindIntentions.entry(state, destination);
        if (!StoredNames.mayWrite(rights, Resource.INTENTION, destination, present, state)) {
            throw new RpcException(IntentionRights.DENIED);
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
                                Answers.NO_TOKEN),
                        "")
                .then(applied -> Boolean.TRUE.equals(applied.result())
                        ? Reply.done()
                        : change(destination, withIds, rights, change));
    }

    private static ServiceIntentionsConfigEntry checked(ServiceIntentionsConfigEntry entry, boolean withIds) {
        try {
            return withIds
                    ? EntryRules.checkedWithIds(entry)
                    : (ServiceIntentionsConfigEntry) EntryRules.checked(entry);
        } catch (EntryException wrong) {
            throw new RpcException(wrong.text());
        }
    }
}
