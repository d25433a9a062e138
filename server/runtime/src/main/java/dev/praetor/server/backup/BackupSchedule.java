package dev.praetor.server.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.Destination;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Saves snapshots at an interval. Each destination has its own timer and thread, so one that hangs or fails does not
 * delay another. Thread-safe.
 */
public final class BackupSchedule {

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(5), Duration.ofSeconds(40));

    private final BackupPlan plan;
    private final SavedSnapshot.Archive source;
    private final SnapshotOwner owner;
    private final Clock clock;
    private final Timers timers;
    private final Runnable attempted;

    @GuardedBy("this")
    private final List<Job> jobs = new ArrayList<>();

    @GuardedBy("this")
    private boolean stopped;

    /**
     * @param source writes a new snapshot on each call; called concurrently
     * @param previous the last known status, from which the schedule continues
     * @param attempted runs after each attempt, on the thread that made it
     */
    public BackupSchedule(
            BackupPlan plan,
            SavedSnapshot.Archive source,
            SnapshotOwner owner,
            List<BackupStatus> previous,
            Clock clock,
            Timers timers,
            Runnable attempted) {
        this.plan = plan;
        this.source = source;
        this.owner = owner;
        this.clock = clock;
        this.timers = timers;
        this.attempted = attempted;
        // Buckets with different endpoints or prefixes can have the same name, so each status is used once.
        List<BackupStatus> unused = new ArrayList<>(previous);
        for (Destination destination : plan.destinations()) {
            BackupStatus status = unused.stream()
                    .filter(known -> known.destination().equals(destination.name()))
                    .findFirst()
                    .orElse(new BackupStatus(destination.name(), null, ""));
            unused.remove(status);
            jobs.add(new Job(destination, status));
        }
    }

    /** Starts the schedule. A destination without a snapshot in the last interval gets one at once. */
    public synchronized void start() {
        jobs.forEach(job -> schedule(job, untilDue(job.status.lastSuccess())));
    }

    /** Cancels the timers and interrupts running saves. Idempotent. */
    public synchronized void stop() {
        stopped = true;
        jobs.forEach(job -> job.cancel.run());
    }

    public synchronized List<BackupStatus> statuses() {
        return jobs.stream().map(job -> job.status).toList();
    }

    public synchronized boolean isSaving() {
        return jobs.stream().anyMatch(job -> job.saving);
    }

    /** Returns the highest number of consecutive failed saves at any destination. */
    public synchronized int consecutiveFailures() {
        return jobs.stream().mapToInt(job -> job.failures).max().orElse(0);
    }

    /** Never exceeds the interval, even if the last snapshot was taken by a clock that is ahead. */
    private Duration untilDue(@Nullable Instant lastSuccess) {
        if (lastSuccess == null) {
            return Duration.ZERO;
        }
        Duration age = Duration.between(lastSuccess, now());
        if (age.compareTo(plan.interval()) >= 0) {
            return Duration.ZERO;
        }
        return age.isNegative() ? plan.interval() : plan.interval().minus(age);
    }

    private Duration retryDelay(int failures) {
        Duration delay = BACKOFF.exact(failures);
        return delay.compareTo(plan.interval()) < 0 ? delay : plan.interval();
    }

    @GuardedBy("this")
    private void schedule(Job job, Duration delay) {
        job.cancel = timers.schedule(delay, () -> launch(job))::cancel;
    }

    /** Uses a platform thread, because compressing a large state would occupy a carrier thread for seconds. */
    private synchronized void launch(Job job) {
        if (!stopped) {
            job.saving = true;
            job.cancel = Thread.ofPlatform().daemon().name("backup").start(() -> save(job))::interrupt;
        }
    }

    private void save(Job job) {
        Instant started = now();
        BackupAttempt attempt;
        try {
            attempt = BackupAttempt.run(job.destination, source, owner, started, plan);
        } catch (Error failure) {
            Tasks.failed("backup", failure);
            attempt = new BackupAttempt(false, "failed to save the snapshot: " + failure);
        }
        if (finish(job, started, attempt)) {
            Tasks.run("backup", attempted);
        }
    }

    private synchronized boolean finish(Job job, Instant started, BackupAttempt attempt) {
        job.saving = false;
        if (stopped) {
            return false;
        }
        job.failures = attempt.saved() ? 0 : job.failures + 1;
        job.status = new BackupStatus(
                job.destination.name(), attempt.saved() ? started : job.status.lastSuccess(), attempt.error());
        schedule(job, attempt.saved() ? untilDue(started) : retryDelay(job.failures));
        return true;
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    private static final class Job {
        final Destination destination;
        BackupStatus status;
        int failures;
        boolean saving;

        /** Cancels the timer or interrupts the save. */
        Runnable cancel = () -> {};

        Job(Destination destination, BackupStatus status) {
            this.destination = destination;
            this.status = status;
        }
    }
}
