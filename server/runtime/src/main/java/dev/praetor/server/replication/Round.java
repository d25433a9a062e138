package dev.praetor.server.replication;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.failing.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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
 * <p>An object that cannot be stored does not fail the round. Later rounds find it again, because they compare
 * contents, and skip it until it changes or its retry is due.
 *
 * @param failures the objects that earlier rounds could not store
 * @param term the term of all writes
 * @param secret the replication token
 * @param last the result of the previous round
 */
record Round<S, R>(
        ReplicatedKind<S, R> kind, ReplicationTools tools, Failures failures, long term, String secret, Progress last) {

    private static final String STILL_NEEDED = "it restricts a token or role whose change has not been replicated";

    /** @param postponed the keys of the failing objects that were not retried */
    record Result<R>(Progress progress, List<RoundWrites.Rejection<R>> rejected, List<String> postponed) {}

    /** Waits for a change or a retry, unless the progress is unknown, and replicates the list. */
    Reply<Result<R>> run() {
        if (!last.isKnown()) {
            return replicateFromLeader();
        }
        return list(stale(last.blockingIndex()))
                .then(listing -> last.isAheadOf(listing.index()) ? replicateFromLeader() : replicate(listing));
    }

    private Reply<Result<R>> replicateFromLeader() {
        return list(consistent()).then(this::replicate);
    }

    private Reply<Listing<S>> list(QueryOptions options) {
        return tools.onExecutor(kind.list(tools.primary(), options));
    }

    private QueryOptions stale(@Unsigned long index) {
        // Zero would select the default wait.
        Duration wait =
                failures.size() == 0 ? Duration.ZERO : failures.untilRetry().plusMillis(1);
        return new QueryOptionsBuilder()
                .token(secret)
                .allowStale(true)
                .minQueryIndex(index)
                .maxQueryTime(wait)
                .build();
    }

    private QueryOptions consistent() {
        return new QueryOptionsBuilder().token(secret).requireConsistent(true).build();
    }

    private Reply<Result<R>> replicate(Listing<S> listing) {
        // The leader's index is lower after a restore.
        @Unsigned long since = last.isAheadOf(listing.index()) || failures.isFull() ? 0 : last.listed();
        Map<String, S> listed = new HashMap<>();
        List<Entry> original = new ArrayList<>();
        for (S object : listing.objects()) {
            Entry entry = kind.entry(object);
            // An object without a hash is compared by its index, which would hide that it has failed.
            original.add(failures.contains(entry.key()) ? new Entry(entry.key(), entry.content(), since + 1) : entry);
            listed.put(entry.key(), object);
        }
        ReplicationDiff difference =
                ReplicationDiff.of(original, kind.localEntries(tools.consensus().snapshot()), since);
        Progress progress = new Progress(listing.index(), listing.index());
        boolean retries = failures.startRetry();
        List<String> postponed = new ArrayList<>();
        List<Change<R>> changes = new ArrayList<>();
        List<S> changed = new ArrayList<>();
        for (String key : Lists.concat(difference.removed(), difference.written())) {
            S object = listed.get(key);
            if (!retries
                    && failures.contains(
                            key, object == null ? 0 : kind.entry(object).index())) {
                postponed.add(key);
            } else if (object == null) {
                changes.add(Change.deletion(key));
            } else {
                changed.add(object);
            }
        }
        Set<String> removed = changes.stream().map(Change::key).collect(Collectors.toSet());
        return tools.onExecutor(
                        kind.stillNeeded(tools.primary(), tools.consensus().snapshot(), removed, consistent()))
                .then(needed -> fetch(changed).then(objects -> {
                    List<RoundWrites.Rejection<R>> waiting = needed.stream()
                            .map(key -> new RoundWrites.Rejection<R>(Change.deletion(key), STILL_NEEDED))
                            .toList();
                    changes.removeIf(change -> needed.contains(change.key()));
                    for (R object : objects) {
                        Entry entry = kind.fetchedEntry(object);
                        changes.add(new Change<>(entry.key(), entry.index(), object));
                    }
                    return new RoundWrites<>(kind, tools, term)
                            .store(changes, postponed)
                            .map(rejected -> new Result<>(
                                    including(progress, objects), Lists.concat(rejected, waiting), postponed));
                }));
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
        return tools.onExecutor(kind.fetch(tools.primary(), changed, options));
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

    /** Omits the secret. */
    @Override
    public String toString() {
        return "Round[" + kind.name() + ", last=" + last + "]";
    }
}
