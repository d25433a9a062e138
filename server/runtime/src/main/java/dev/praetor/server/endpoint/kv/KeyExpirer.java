package dev.praetor.server.endpoint.kv;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.history.Author;
import dev.praetor.model.kv.ExpireKeys;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.kv.Deadline;
import dev.praetor.state.kv.Deadlines;
import dev.praetor.state.kv.KeyTtlCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes keys at their deadlines, in batches. It runs no timer while no key has a TTL. State is owned by the leader's
 * executor.
 */
final class KeyExpirer implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** Timers follow the monotonic clock and inherited deadlines the wall clock, which may jump. */
    private static final long MAX_SLEEP_MILLIS = 500;

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final long MAX_COMMIT_MILLIS = 5000;
    private static final int MAX_BATCH_KEYS = 4096;
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final Consensus consensus;
    private final Clock clock;
    private final ExpiryClock expiry;
    private final Timers timers;
    private final Executor executor;
    private DeadlineQueue queue = new DeadlineQueue();

    /** Also read by the apply thread. */
    private volatile boolean leading;

    private long term;

    /** Counts starts and stops, to recognize callbacks from before the latest one. */
    private int run;

    /** Whether a timer or a command is pending. Either leads to another {@link #check}. */
    private boolean busy;

    private boolean failing;

    KeyExpirer(Consensus consensus, Clock clock, ExpiryClock expiry, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.clock = clock;
        this.expiry = expiry;
        this.timers = timers;
        this.executor = executor;
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        run++;
        leading = true;
        queue.inherit(Deadlines.all(consensus.snapshot()));
        check();
    }

    @Override
    public void stop() {
        leading = false;
        run++;
        busy = false;
        queue = new DeadlineQueue();
    }

    /** Called on the apply thread. */
    void committed(ChangeSet changes) {
        if (!leading) {
            return;
        }
        List<Runnable> updates = new ArrayList<>();
        Deadlines.forEachChange(changes, removed -> updates.add(() -> queue.remove(removed)), added -> {
            long dueNanos = TimeUnit.MILLISECONDS.toNanos(added.millis() - writtenAt(changes)) + expiry.elapsedNanos();
            updates.add(() -> queue.add(added, dueNanos));
        });
        if (!updates.isEmpty()) {
            executor.execute(() -> {
                if (leading) {
                    updates.forEach(Runnable::run);
                    check();
                }
            });
        }
    }

    /** Returns the current time, or that of the proposal if the clock seems to have been set since. */
    private long writtenAt(ChangeSet changes) {
        long now = clock.wallMillis();
        Stamp stamp = changes.commands().getFirst().command().stamp();
        return stamp != null && Math.abs(now - stamp.millis()) > MAX_COMMIT_MILLIS ? stamp.millis() : now;
    }

    private void check() {
        if (busy || queue.isEmpty()) {
            return;
        }
        long now = expiry.now().toEpochMilli();
        long wait = queue.millisUntilDue(now, expiry.elapsedNanos());
        if (wait <= 0) {
            expire(now);
        } else {
            sleep(Duration.ofMillis(Math.min(wait, MAX_SLEEP_MILLIS)));
        }
    }

    private void sleep(Duration delay) {
        busy = true;
        int started = run;
        timers.schedule(delay, () -> resume(started, this::check));
    }

    private void resume(int started, Runnable step) {
        executor.execute(() -> {
            if (run == started) {
                busy = false;
                step.run();
            }
        });
    }

    private void expire(long now) {
        List<Deadline> batch = new ArrayList<>();
        long bytes = 0;
        for (Deadline deadline : queue.due(now, expiry.elapsedNanos(), MAX_BATCH_KEYS)) {
            if (bytes > MAX_BATCH_BYTES) {
                break;
            }
            batch.add(deadline);
            bytes += deadline.key().length();
        }
        busy = true;
        int started = run;
        long latest = batch.stream().mapToLong(Deadline::millis).max().orElse(now);
        ExpireKeys request = new ExpireKeys(batch.stream().map(Deadline::key).toList(), latest);
        consensus
                .apply(new Command(KeyTtlCommands.EXPIRE_KEYS, request).by(Author.TTL), term)
                .whenDone(outcome -> resume(started, () -> expired(batch, Submission.error(outcome))));
    }

    private void expired(List<Deadline> batch, String error) {
        if (error.isEmpty()) {
            failing = false;
            batch.forEach(queue::remove);
            check();
            return;
        }
        if (!failing && consensus.leadership().leading()) {
            LOG.atWarn().addKeyValue("error", error).log("cannot expire keys; retrying");
        }
        failing = true;
        sleep(RETRY_DELAY);
    }
}
