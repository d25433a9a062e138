package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.TakeoverCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The last step of a takeover, which runs after writes have resumed: save Consul's state at the cut, and compare it with
 * Praetor's. {@link FollowerSync} overwrites that state, so it starts only when the snapshot is on disk or no server can
 * provide it. The package description gives the reasons.
 */
final class FinalCheck {

    /** A server applies committed entries in the background, so its first snapshots may end before the cut. */
    private static final int MAX_SNAPSHOTS = 10;

    private static final long RETRY_DELAY = 300;
    private static final long COMMIT_TIMEOUT = 10_000;
    private static final long COMPARISON_TIMEOUT = 3_600_000;

    private final Context context;
    private final FollowerSync followers;
    private final Copies copies;
    private final Scope scope;
    private final long cut;
    private final Queue<ConsulServerLog> sources;
    private final List<String> failures = new ArrayList<>();

    /** Call this in {@code sealing}, while the record has the ends of the logs. */
    FinalCheck(Context context, FollowerSync followers, Copies copies) {
        this.context = context;
        this.followers = followers;
        this.copies = copies;
        this.scope = context.newScope();
        MigrationRecord record = context.store().record();
        this.cut = record.index();
        // The copy's source comes first, because Consul's servers can differ from each other.
        this.sources = record.servers().stream()
                .filter(server -> server.lastIndex() >= record.index())
                .sorted(Comparator.comparing(server -> !copies.cameFrom(server)))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    void start() {
        context.progress().enter("verify");
        followers.watch().start();
        tryNextSource();
    }

    private void tryNextSource() {
        ConsulServerLog source = sources.poll();
        if (source == null) {
            followers.start(term());
            finish(TakeoverCheck.STARTED.finish(
                    TakeoverCheck.UNCHECKED,
                    "saving Consul's final state failed (" + String.join("; ", failures) + ")"));
            return;
        }
        AppendEntries commit = AppendEntries.commit(term(), source.lastIndex(), source.lastTerm(), cut);
        scope.call(
                COMMIT_TIMEOUT,
                effects -> effects.append(source, commit).requireSuccess(),
                _ -> save(source, 1),
                reason -> skip(source, reason));
    }

    private void save(ConsulServerLog source, int attempt) {
        Consumer<Optional<Effects.SavedState>> next = saved -> {
            if (saved.isPresent()) {
                compare(saved.get());
            } else if (attempt < MAX_SNAPSHOTS) {
                scope.after(RETRY_DELAY, () -> save(source, attempt + 1));
            } else {
                skip(source, "its snapshot does not end at index " + cut);
            }
        };
        copies.transfer(
                scope, source, effects -> effects.saveFinalState(source, cut), next, reason -> skip(source, reason));
    }

    private void skip(ConsulServerLog source, String reason) {
        failures.add("from " + source.name() + ": " + reason);
        tryNextSource();
    }

    /** Commits the snapshot's location first, so that a successor can report it. */
    private void compare(Effects.SavedState saved) {
        followers.start(term());
        TakeoverCheck check = new TakeoverCheck(TakeoverCheck.PENDING, "", saved.server(), saved.path());
        context.store().commit(old -> old.withCheck(check), () -> {});
        scope.call(
                COMPARISON_TIMEOUT,
                effects -> effects.compareFinalState(saved),
                difference -> finish(check.finish(
                        difference.isEmpty() ? TakeoverCheck.EQUAL : TakeoverCheck.DIFFERENT, difference.orElse(""))),
                reason -> finish(check.finish(TakeoverCheck.UNCHECKED, reason)));
    }

    private void finish(TakeoverCheck check) {
        scope.close();
        context.store().commit(old -> old.withCheck(check), context.progress()::succeed);
    }

    private long term() {
        return context.store().record().term();
    }
}
