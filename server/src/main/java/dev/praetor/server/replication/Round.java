package dev.praetor.server.replication;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.command.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * One replication round: lists all objects of a kind in the primary datacenter and writes the differences locally.
 *
 * @param commands applies the writes
 * @param term the term of all writes
 * @param secret the replication token
 * @param last the primary's index at the last successful round, or 0 if there was none
 */
record Round<S, R>(
        ReplicatedKind<S, R> kind,
        ReplicationTools tools,
        CommandQueue commands,
        long term,
        String secret,
        @Unsigned long last) {

    /** Waits for the list to change, except in the first round, and returns the index that has then been replicated. */
    Reply<Long> run() {
        return onLeaderExecutor(kind.list(tools.primary(), options(last))).then(this::replicate);
    }

    private QueryOptions options(@Unsigned long index) {
        return new QueryOptionsBuilder()
                .token(secret)
                .allowStale(true)
                .minQueryIndex(index)
                .build();
    }

    /**
     * Moves processing from the network threads to the leader's executor, because there may be many objects to compare.
     */
    private <T> Reply<T> onLeaderExecutor(Reply<T> reply) {
        PendingReply<T> result = new PendingReply<>(reply::cancel);
        reply.whenDone(outcome -> tools.executor().execute(() -> result.complete(outcome)));
        return result;
    }

    private Reply<Long> replicate(Listing<S> listing) {
        // The primary's index may go backwards after a restore.
        @Unsigned long since = Long.compareUnsigned(listing.index(), last) < 0 ? 0 : last;
        Map<String, S> listed = new HashMap<>();
        List<Entry> original = new ArrayList<>();
        for (S object : listing.objects()) {
            Entry entry = kind.entry(object);
            original.add(entry);
            listed.put(entry.key(), object);
        }
        ReplicationDiff difference =
                ReplicationDiff.of(original, kind.localEntries(tools.consensus().snapshot()), since);
        if (difference.isEmpty()) {
            return Reply.of(listing.index());
        }
        List<S> changed = difference.written().stream().map(listed::get).toList();
        return fetch(changed)
                .then(objects -> commands.apply(term, commands(difference.removed(), objects)))
                .map(_ -> listing.index());
    }

    private Reply<List<R>> fetch(List<S> changed) {
        return changed.isEmpty()
                ? Reply.of(List.of())
                : onLeaderExecutor(kind.fetch(tools.primary(), changed, options(0)));
    }

    private List<Command> commands(List<String> removed, List<R> written) {
        TreeSet<String> toDelete = new TreeSet<>(removed);
        toDelete.addAll(kind.nameConflicts(tools.consensus().snapshot(), written));
        List<Command> all = new ArrayList<>();
        if (!toDelete.isEmpty()) {
            all.addAll(kind.removals(List.copyOf(toDelete)));
        }
        if (!written.isEmpty()) {
            all.addAll(kind.writes(written));
        }
        return all;
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "Round[" + kind.name() + ", last=" + Long.toUnsignedString(last) + "]";
    }
}
