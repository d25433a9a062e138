package dev.praetor.cli.command.migrate;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.terminal.Progress;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.migration.MigrationStatus;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows a migration by polling its status, and shows the current step on a terminal. */
final class MigrationProgress implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Long enough for an election. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final MigrationClient client;
    private final Progress line;
    private volatile String step = "";
    private volatile boolean closed;

    MigrationProgress(MigrationClient client, Terminal terminal) {
        this.client = client;
        this.line = Progress.start(terminal, _ -> StatusText.step(step));
        if (terminal.isStderrTty()) {
            Thread.ofVirtual().name("migration-progress").start(this::refresh);
        }
    }

    private void refresh() {
        while (pause() && !closed) {
            try {
                step = client.status().step();
            } catch (ClientException e) {
                step = "";
            }
        }
    }

    /** Returns whether the leader reports a step in progress. */
    boolean isRunning() {
        try {
            return !client.status().step().isEmpty();
        } catch (ClientException e) {
            return false;
        }
    }

    /** Waits until one side is in charge and no step is running. Returns null if the status stays unavailable. */
    @Nullable
    MigrationStatus awaitOutcome() {
        long lastContact = System.nanoTime();
        while (pause()) {
            try {
                MigrationStatus status = client.status();
                if (status.step().isEmpty() && !List.of("sealing", "unsealing").contains(status.phase())) {
                    return status;
                }
                lastContact = System.nanoTime();
            } catch (ClientException e) {
                if (System.nanoTime() - lastContact > PATIENCE.toNanos()) {
                    break;
                }
            }
        }
        return null;
    }

    private static boolean pause() {
        try {
            Thread.sleep(INTERVAL);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        line.close();
    }
}
