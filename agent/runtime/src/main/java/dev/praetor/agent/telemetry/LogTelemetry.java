package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Gauge;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.Sample;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.server.module.LogObserver;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Raft apply metrics: {@code raft.apply}, {@code raft.commitTime}, {@code raft.commitNumLogs}, {@code raft.fsm.apply},
 * {@code raft.thread.fsm.saturation}, user restores and {@code fsm.*} (metrics.md section 2). Owned by the apply
 * thread.
 */
public final class LogTelemetry implements LogObserver {

    private final Metrics metrics;
    private final Sample proposed;
    private final Sample commitTime;
    private final Sample batchTime;
    private final Gauge batchSize;
    private final Sample saturation;
    private final Sample restores;
    private final Sample restoreTime;
    private final RaftTelemetry raft;
    private final Map<CommandType, Map<String, Sample>> commands = new HashMap<>();
    private long batchNanos;
    private int batch;
    private long busyNanos;
    private long reportedNanos = System.nanoTime();
    private long restoreBegan;

    public LogTelemetry(Metrics metrics) {
        this.metrics = metrics;
        proposed = metrics.counter("raft.apply");
        commitTime = metrics.sample("raft.commitTime");
        batchTime = metrics.sample("raft.fsm.apply");
        batchSize = metrics.gauge("raft.commitNumLogs");
        saturation = metrics.sample("raft.thread.fsm.saturation");
        restores = metrics.counter("raft.restore");
        restoreTime = metrics.sample("raft.restoreUserSnapshot");
        raft = new RaftTelemetry(metrics);
    }

    @Override
    public void applied(Command command, long waitedNanos, long tookNanos) {
        if (waitedNanos >= 0) {
            proposed.increment();
            commitTime.add(waitedNanos / 1e6);
        }
        batch++;
        batchNanos += tookNanos;
        commands.computeIfAbsent(command.type(), type -> new HashMap<>())
                .computeIfAbsent(operation(command), operation -> sample(command.type(), operation))
                .add(tookNanos / 1e6);
        if (waitedNanos >= 0 && command.request() instanceof RestoreRequest step) {
            restored(step);
        }
    }

    /** Times a user restore from its first command to its last. */
    private void restored(RestoreRequest step) {
        switch (step.op()) {
            case RestoreRequest.BEGIN -> restoreBegan = System.nanoTime();
            case RestoreRequest.COMMIT -> {
                restores.increment();
                restoreTime.addSince(restoreBegan);
            }
            default -> {
                // An intermediate step.
            }
        }
    }

    @Override
    public RaftObserver raft() {
        return raft;
    }

    @Override
    public void committed(StateSnapshot snapshot, ChangeSet changes) {
        if (batch > 0) {
            batchTime.add(batchNanos / 1e6);
            batchSize.set(batch);
        }
        reportSaturation();
        batch = 0;
        batchNanos = 0;
    }

    /** Reports the apply thread's utilization, at most once a second. */
    private void reportSaturation() {
        busyNanos += batchNanos;
        long now = System.nanoTime();
        long elapsed = now - reportedNanos;
        if (elapsed < TimeUnit.SECONDS.toNanos(1)) {
            return;
        }
        saturation.add((double) busyNanos / elapsed);
        busyNanos = 0;
        reportedNanos = now;
    }

    /** Operations are validated before they enter the log, so the label's cardinality is low. */
    private static String operation(Command command) {
        String operation = command.type().operation(command.request());
        return operation == null ? "" : operation;
    }

    private Sample sample(CommandType type, String operation) {
        return operation.isEmpty()
                ? metrics.sample(type.metric())
                : metrics.sample(type.metric(), new Label("op", operation));
    }
}
