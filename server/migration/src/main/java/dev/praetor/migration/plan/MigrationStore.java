package dev.praetor.migration.plan;

import dev.praetor.model.migration.MigrationRecord;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Commits changes to the record and the hold in Praetor's cluster.
 *
 * <p>Changes run one at a time, in the order of the requests, and even if the requesting step has given up. Otherwise a
 * slow hold could take effect after its release, or an old record could overwrite a newer one.
 */
final class MigrationStore {

    /** How far a reserved term is above Consul's. Each election adds only one, so Consul does not catch up. */
    static final long TERM_STEP = 1_000;

    private static final long RETRY_DELAY = 200;

    private final Scheduler scheduler;
    private final Scope scope;
    private final Queue<Runnable> changes = new ArrayDeque<>();
    private MigrationRecord record;

    MigrationStore(Scheduler scheduler, MigrationRecord record) {
        this.scheduler = scheduler;
        this.scope = new Scope(scheduler, () -> true);
        this.record = record;
    }

    /** Returns the last record that is known to be committed. */
    MigrationRecord record() {
        return record;
    }

    /** Returns whether no change is in progress. */
    boolean isIdle() {
        return changes.isEmpty();
    }

    /**
     * Commits a term before it is used, so that no two leaders or attempts share one. Consul then rejects their delayed
     * messages. The term is at least {@link #TERM_STEP} above {@code highest} and every earlier one.
     */
    void reserveTerm(Scope caller, long highest, LongConsumer next) {
        commit(
                old -> new MigrationRecord(
                        old.phase(),
                        Math.max(highest, old.term()) + TERM_STEP,
                        old.pauseMs(),
                        old.index(),
                        old.servers(),
                        old.check()),
                () -> {
                    if (caller.isOpen()) {
                        next.accept(record.term());
                    }
                });
    }

    void commitPhase(String phase, long pauseMs, Runnable next) {
        commit(
                old -> new MigrationRecord(old.phase(), old.term(), pauseMs, old.index(), old.servers(), old.check())
                        .withPhase(phase),
                next);
    }

    /** Retries until the leader's term ends, because a commit that failed may still have taken effect. */
    void commit(UnaryOperator<MigrationRecord> update, Runnable next) {
        Runnable resume = unlessAbandoned(next);
        enqueue(() -> {
            MigrationRecord updated = update.apply(record);
            retry(effects -> effects.commit(updated), () -> {
                record = updated;
                resume.run();
            });
        });
    }

    /** Starts the hold. Neither callback runs if {@code caller} has been closed by then. */
    void hold(Scope caller, Runnable next, Consumer<String> onFailure) {
        enqueue(() -> scope.change(
                Effects::hold,
                () -> finish(() -> caller.after(0, next)),
                reason -> finish(() -> caller.after(0, () -> onFailure.accept("could not hold requests: " + reason)))));
    }

    void release(Runnable next) {
        Runnable resume = unlessAbandoned(next);
        enqueue(() -> retry(Effects::release, resume));
    }

    private Runnable unlessAbandoned(Runnable next) {
        BooleanSupplier wanted = scheduler.untilAbandoned();
        return () -> {
            if (wanted.getAsBoolean()) {
                next.run();
            }
        };
    }

    private void retry(Call.Action action, Runnable next) {
        scope.change(action, () -> finish(next), _ -> scope.after(RETRY_DELAY, () -> retry(action, next)));
    }

    private void enqueue(Runnable change) {
        changes.add(change);
        if (changes.size() == 1) {
            change.run();
        }
    }

    private void finish(Runnable next) {
        next.run();
        changes.remove();
        if (!changes.isEmpty()) {
            changes.element().run();
        }
    }
}
