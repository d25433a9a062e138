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
 * <p>Lists and fetches are stale reads, which spare the primary's leader. Each can reach another server, and any server
 * can lag, so two responses are not one snapshot. The invariant is that the replica never moves back in the primary's
 * history. A stale response is used only if its indexes prove that, and otherwise the primary's leader is asked:
 *
 * <ul>
 *   <li>A list must be at least as new as everything replicated so far. An older one would bring back revoked tokens
 *       and delete new ones. Ignoring it is not enough, because a restore in the primary also lowers the index.
 *   <li>A fetch must return every requested object, in the listed version or a later one.
 * </ul>
 *
 * @param commands applies the writes
 * @param term the term of all writes
 * @param secret the replication token
 * @param last the result of the previous round
 */
record Round<S, R>(
        ReplicatedKind<S, R> kind,
        ReplicationTools tools,
        CommandQueue commands,
        long term,
        String secret,
        Progress last) {

    /** Waits for the list to change, unless the progress is unknown, and replicates it. */
    Reply<Progress> run() {
        if (!last.isKnown()) {
            return replicateFromLeader();
        }
        return list(stale(last.blockingIndex()))
                .then(listing -> last.isAheadOf(listing.index()) ? replicateFromLeader() : replicate(listing));
    }

    private Reply<Progress> replicateFromLeader() {
        return list(consistent()).then(this::replicate);
    }

    private Reply<Listing<S>> list(QueryOptions options) {
        return onLeaderExecutor(kind.list(tools.primary(), options));
    }

    private QueryOptions stale(@Unsigned long index) {
        return new QueryOptionsBuilder()
                .token(secret)
                .allowStale(true)
                .minQueryIndex(index)
                .build();
    }

    private QueryOptions consistent() {
        return new QueryOptionsBuilder().token(secret).requireConsistent(true).build();
    }

    /**
     * Moves processing from the network threads to the leader's executor, because there may be many objects to compare.
     */
    private <T> Reply<T> onLeaderExecutor(Reply<T> reply) {
        PendingReply<T> result = new PendingReply<>(reply::cancel);
        reply.whenDone(outcome -> tools.executor().execute(() -> result.complete(outcome)));
        return result;
    }

    private Reply<Progress> replicate(Listing<S> listing) {
        // The leader's index is lower after a restore.
        @Unsigned long since = last.isAheadOf(listing.index()) ? 0 : last.listed();
        Map<String, S> listed = new HashMap<>();
        List<Entry> original = new ArrayList<>();
        for (S object : listing.objects()) {
            Entry entry = kind.entry(object);
            original.add(entry);
            listed.put(entry.key(), object);
        }
        ReplicationDiff difference =
                ReplicationDiff.of(original, kind.localEntries(tools.consensus().snapshot()), since);
        Progress progress = new Progress(listing.index(), listing.index());
        if (difference.isEmpty()) {
            return Reply.of(progress);
        }
        List<S> changed = difference.written().stream().map(listed::get).toList();
        return fetch(changed)
                .then(objects -> commands.apply(term, commands(difference.removed(), objects))
                        .map(_ -> including(progress, objects)));
    }

    private Progress including(Progress listed, List<R> written) {
        Progress progress = listed;
        for (R object : written) {
            progress = progress.including(kind.fetchedEntry(object).index());
        }
        return progress;
    }

    private Reply<List<R>> fetch(List<S> changed) {
        if (changed.isEmpty()) {
            return Reply.of(List.of());
        }
        return fetch(changed, stale(0))
                .then(objects -> isAsNewAsListed(objects, changed) ? Reply.of(objects) : fetch(changed, consistent()));
    }

    private Reply<List<R>> fetch(List<S> changed, QueryOptions options) {
        return onLeaderExecutor(kind.fetch(tools.primary(), changed, options));
    }

    /** A missing object may have been deleted since, but the server may also not have seen it yet. */
    private boolean isAsNewAsListed(List<R> fetched, List<S> listed) {
        Map<String, Long> indexes = new HashMap<>();
        fetched.stream().map(kind::fetchedEntry).forEach(entry -> indexes.put(entry.key(), entry.index()));
        return listed.stream().map(kind::entry).allMatch(entry -> {
            Long index = indexes.get(entry.key());
            return index != null && Long.compareUnsigned(index, entry.index()) >= 0;
        });
    }

    private List<Command> commands(List<String> removed, List<R> written) {
        TreeSet<String> toDelete = new TreeSet<>(removed);
        toDelete.addAll(kind.nameConflicts(tools.consensus().snapshot(), written));
        return kind.commands(List.copyOf(toDelete), written);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "Round[" + kind.name() + ", last=" + last + "]";
    }
}
