package dev.praetor.cli.command.backup;

import dev.praetor.agent.config.SnapshotAgentConfig;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.RenewedSession;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportCodec;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.server.backup.BackupSchedule;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A long-running snapshot agent: keeps its service registered, competes for the lock, and runs the schedule while it
 * holds it. Confined to the thread that runs it, except for {@link #stop}.
 */
final class SnapshotDaemon implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** How long an agent that gave up the lock leaves it to the others. */
    private static final Duration STANDBY_TIME = POLL_INTERVAL.multipliedBy(5);

    private final AgentConnection agent;
    private final SnapshotAgentConfig.Daemon settings;
    private final BackupPlan plan;
    private final SavedSnapshot.Archive source;
    private final ScheduleLock lock;
    private final SnapshotAgentService service;
    private final Clock clock = Clock.SYSTEM;
    private final OwnedTimers timers = new SleepingTimers("snapshot-timers");
    private final Semaphore wakeUps = new Semaphore(0);
    private final Map<String, String> lastErrors = new HashMap<>();
    private volatile boolean stopped;

    /** Null on a standby. */
    private @Nullable BackupSchedule schedule;

    private List<BackupStatus> published = List.of();
    private long standbyUntilNanos = clock.nanoTime();

    SnapshotDaemon(
            AgentConnection agent, SnapshotAgentConfig.Daemon settings, BackupPlan plan, SavedSnapshot.Archive source) {
        this.agent = agent;
        this.settings = settings;
        this.plan = plan;
        this.source = source;
        lock = new ScheduleLock(
                new RenewedSession.Context(agent::client, UnaryOperator.identity(), clock, timers), settings.lockKey());
        service = new SnapshotAgentService(agent, settings);
    }

    @Override
    public void run() {
        LOG.info("Snapshot agent running");
        LOG.info("Waiting to obtain leadership...");
        try {
            while (!stopped) {
                step("Failed to update the lock", this::updateLeadership);
                step(
                        "Failed to update the service",
                        () -> service.update(schedule == null ? null : schedule.statuses()));
                if (wakeUps.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            resign();
            timers.close();
            step("Failed to deregister the service", service::deregister);
            LOG.info("Snapshot agent stopped");
        }
    }

    /** Makes {@link #run} release the lock, deregister and return. Thread-safe. */
    void stop() {
        stopped = true;
        wakeUps.release();
    }

    private void updateLeadership() throws ClientException {
        BackupSchedule running = schedule;
        if (running == null) {
            if (clock.nanoTime() - standbyUntilNanos >= 0 && lock.tryAcquire()) {
                lead();
            }
        } else if (!lock.isHeld()) {
            LOG.warn("Lost leadership");
            resign();
        } else {
            publish(running.statuses());
            // Waiting for running saves keeps a failing destination from interrupting a slow one again and again.
            if (settings.maxFailures() > 0
                    && running.consecutiveFailures() >= settings.maxFailures()
                    && !running.isSaving()) {
                LOG.atWarn()
                        .addKeyValue("max_failures", settings.maxFailures())
                        .log("Giving up leadership after repeated failures");
                resign();
                standbyUntilNanos = clock.nanoTime() + STANDBY_TIME.toNanos();
            }
        }
    }

    private void lead() {
        LOG.info("Obtained leadership");
        published = List.of();
        schedule =
                new BackupSchedule(plan, source, agent::owner, lock.storedStatuses(), clock, timers, wakeUps::release);
        schedule.start();
        lock.onLoss(schedule::stop);
    }

    private void publish(List<BackupStatus> statuses) throws ClientException {
        if (statuses.equals(published)) {
            return;
        }
        byte[] report = report(statuses);
        lock.store(report);
        published = statuses;
        AgentResponse response = agent.client().put(agent.inDatacenter("/v1/praetor/backup"), report);
        if (response.status() != 200) {
            // Consul lacks this endpoint. The health check reports the same status.
            LOG.atDebug()
                    .addKeyValue("status", response.status())
                    .log("The servers did not accept the snapshot status");
        }
    }

    private void resign() {
        BackupSchedule running = schedule;
        if (running != null) {
            running.stop();
            lock.release(report(running.statuses()));
            schedule = null;
        }
    }

    private byte[] report(List<BackupStatus> statuses) {
        return JsonWriter.encode(
                new BackupReport(settings.lockKey(), plan.interval(), statuses), BackupReportCodec.INSTANCE);
    }

    /** Runs a step that the next round repeats, and logs its error unless it is the same as last time. */
    private void step(String message, Step step) {
        try {
            step.run();
            lastErrors.remove(message);
        } catch (ClientException failure) {
            String error = String.valueOf(failure.getMessage());
            if (!error.equals(lastErrors.put(message, error))) {
                LOG.atError().addKeyValue("error", error).log(message);
            }
            agent.renewTokenAfter(failure);
        }
    }

    private interface Step {
        void run() throws ClientException;
    }
}
