package dev.praetor.server.replication;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Stores the changes of one round, so that a change that is rejected holds up no other. Runs on the leader's executor.
 *
 * <p>It first applies all changes in as few commands as possible. A command fails as a whole, so after an error it
 * applies each change that is still missing on its own, which also tells which error belongs to which object.
 */
record RoundWrites<S, R>(ReplicatedKind<S, R> kind, ReplicationTools tools, long term) {
    /** Single changes share their disk syncs. */
    private static final int SINGLES_IN_FLIGHT = 64;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Three seconds, because the rate limit can delay a policy's round by one, and a role's by another. */
    private static final int POLLS = 60;

    record Rejection<R>(Change<R> change, String error) {}

    /**
     * Returns the changes that could not be stored.
     *
     * @param postponed the keys of the failing changes that this round does not retry
     */
    Reply<List<Rejection<R>>> store(List<Change<R>> changes, List<String> postponed) {
        StateSnapshot state = tools.consensus().snapshot();
        Map<Boolean, List<Change<R>>> byWaiting = changes.stream()
                .collect(Collectors.partitioningBy(change -> kind.needsGuards(state, change.key(), change.object())));
        List<Change<R>> waiting = byWaiting.getOrDefault(true, List.of());
        return storeWhenReady(byWaiting.getOrDefault(false, List.of()), POLLS).then(rejected -> {
            boolean unguarded = postponed.stream().anyMatch(kind::isGuard)
                    || rejected.stream()
                            .anyMatch(each -> kind.isGuard(each.change().key()));
            Reply<List<Rejection<R>>> last = unguarded
                    ? Reply.of(waiting.stream()
                            .map(change -> new Rejection<>(change, "it could allow what another failing entry denies"))
                            .toList())
                    : storeAll(waiting);
            return last.map(more -> Lists.concat(rejected, more));
        });
    }

    /**
     * An obstacle normally disappears within moments, and reporting it would be a false alarm. So the round waits briefly,
     * unless replication is failing already: the wait delays the next round.
     */
    private Reply<List<Rejection<R>>> storeWhenReady(List<Change<R>> changes, int polls) {
        StateSnapshot state = tools.consensus().snapshot();
        List<Change<R>> ready = new ArrayList<>();
        List<Rejection<R>> blocked = new ArrayList<>();
        for (Change<R> change : changes) {
            R object = change.object();
            String obstacle = object == null ? "" : kind.obstacle(state, object);
            if (obstacle.isEmpty()) {
                ready.add(change);
            } else {
                blocked.add(new Rejection<>(change, obstacle));
            }
        }
        List<Change<R>> remaining = blocked.stream().map(Rejection::change).toList();
        boolean waits =
                polls > 0 && !blocked.isEmpty() && tools.failures().current().isEmpty();
        return storeAll(ready).then(rejected -> {
            Reply<List<Rejection<R>>> rest =
                    waits ? pause().then(_ -> storeWhenReady(remaining, polls - 1)) : Reply.of(blocked);
            return rest.map(more -> Lists.concat(rejected, more));
        });
    }

    private Reply<Boolean> pause() {
        PendingReply<Boolean> elapsed = new PendingReply<>();
        tools.timers().schedule(POLL_INTERVAL, () -> elapsed.succeed(true));
        return tools.onExecutor(elapsed);
    }

    private Reply<List<Rejection<R>>> storeAll(List<Change<R>> changes) {
        if (changes.isEmpty()) {
            return Reply.of(List.of());
        }
        return apply(commands(changes), kind.maxInFlight())
                .then(errors -> errors.stream().allMatch(String::isEmpty)
                        ? Reply.of(List.<Rejection<R>>of())
                        : storeEach(missing(changes)));
    }

    /** An object without a hash may be stored already, but writing it again is harmless. */
    private List<Change<R>> missing(List<Change<R>> changes) {
        Map<String, Entry> local = new HashMap<>();
        kind.localEntries(tools.consensus().snapshot()).forEach(entry -> local.put(entry.key(), entry));
        return changes.stream()
                .filter(change -> {
                    Entry stored = local.get(change.key());
                    R object = change.object();
                    return object == null
                            ? stored != null
                            : stored == null
                                    || stored.content() == null
                                    || !Objects.equals(
                                            stored.content(),
                                            kind.fetchedEntry(object).content());
                })
                // A change to an existing object may be a revocation, so it goes first.
                .sorted(Comparator.comparing(change -> !local.containsKey(change.key())))
                .toList();
    }

    private Reply<List<Rejection<R>>> storeEach(List<Change<R>> changes) {
        List<Command> commands = new ArrayList<>();
        List<Change<R>> owners = new ArrayList<>();
        for (Change<R> change : changes) {
            commands.addAll(commands(List.of(change)));
            owners.addAll(Collections.nCopies(commands.size() - owners.size(), change));
        }
        return apply(commands, SINGLES_IN_FLIGHT).map(errors -> {
            Map<String, Rejection<R>> rejected = new LinkedHashMap<>();
            for (int position = 0; position < errors.size(); position++) {
                Change<R> change = owners.get(position);
                if (!errors.get(position).isEmpty()) {
                    rejected.putIfAbsent(change.key(), new Rejection<>(change, errors.get(position)));
                }
            }
            return List.copyOf(rejected.values());
        });
    }

    private List<Command> commands(List<Change<R>> changes) {
        Set<String> removed = new TreeSet<>();
        List<R> written = new ArrayList<>();
        for (Change<R> change : changes) {
            R object = change.object();
            if (object == null) {
                removed.add(change.key());
            } else {
                written.add(object);
            }
        }
        removed.addAll(kind.nameConflicts(tools.consensus().snapshot(), written));
        return kind.commands(List.copyOf(removed), written);
    }

    private Reply<List<String>> apply(List<Command> commands, int inFlight) {
        return tools.onExecutor(new CommandQueue(tools.consensus(), tools.timers(), term).apply(commands, inFlight));
    }
}
