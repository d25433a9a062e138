package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Transfers snapshots from Consul. Their size is unknown in advance, so no fixed timeout suits them. Instead, a transfer
 * fails when its server stops responding to a probe.
 */
final class Copies {

    private static final long TIMEOUT = 3_600_000;
    private static final long PROBE_INTERVAL = 5_000;
    private static final long PROBE_TIMEOUT = 30_000;

    private final Progress progress;
    private final Scheduler scheduler;
    private int rehearsals;
    private String lastSource = "";

    Copies(Context context) {
        this.progress = context.progress();
        this.scheduler = context.scheduler();
    }

    /** Returns how many copies have been timed. The first is slow, because it warms up the JVM. */
    int rehearsals() {
        return rehearsals;
    }

    /** Returns whether the last copy came from this server. */
    boolean cameFrom(ConsulServerLog server) {
        return server.id().equals(lastSource);
    }

    /** Makes a copy while Consul accepts writes, and records its duration. */
    void rehearse(Scope scope, ConsulServerLog source, long minIndex, Consumer<Long> next, Consumer<String> onFailure) {
        long started = scheduler.now();
        Consumer<Long> timed = index -> {
            if (index >= minIndex) {
                rehearsals++;
                progress.rehearsed(scheduler.now() - started);
            }
            next.accept(index);
        };
        copy(scope, source, minIndex, timed, onFailure);
    }

    /** See {@link Effects#copy}. */
    void copy(Scope scope, ConsulServerLog source, long minIndex, Consumer<Long> next, Consumer<String> onFailure) {
        lastSource = source.id();
        transfer(
                scope,
                source,
                effects -> effects.copy(source, minIndex),
                next,
                reason -> onFailure.accept("could not copy the snapshot of " + source.name() + ": " + reason));
    }

    /** Runs an operation whose duration grows with the state. */
    <R> void transfer(
            Scope scope,
            ConsulServerLog source,
            Call.Operation<R> operation,
            Consumer<R> next,
            Consumer<String> onFailure) {
        Call<R> call = scope.call(TIMEOUT, operation, next, onFailure);
        probe(scope, source, call::isAwaited, call::fail);
    }

    private void probe(Scope scope, ConsulServerLog source, BooleanSupplier running, Consumer<String> fail) {
        scheduler.schedule(
                PROBE_INTERVAL,
                running,
                () -> scope.call(
                        PROBE_TIMEOUT,
                        effects -> effects.stats(source),
                        _ -> probe(scope, source, running, fail),
                        fail));
    }
}
