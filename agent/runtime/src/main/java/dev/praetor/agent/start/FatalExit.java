package dev.praetor.agent.start;

import dev.praetor.agent.cluster.JoinExhaustedException;
import dev.praetor.consensus.FatalErrorHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts the agent down after a fatal error, with {@link FatalErrorHandler#EXIT_STATUS}. Thread-safe.
 *
 * @param shutdown completed to begin the shutdown
 * @param delayedExecutor runs a task once an orderly shutdown has had enough time
 * @param halt stops the process at once, with the same status and the given reason
 */
public record FatalExit(CompletableFuture<ShutdownMode> shutdown, Executor delayedExecutor, Consumer<String> halt)
        implements FatalErrorHandler {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(30);

    public static FatalExit of(CompletableFuture<ShutdownMode> shutdown, Consumer<String> halt) {
        return new FatalExit(
                shutdown,
                task -> CompletableFuture.delayedExecutor(SHUTDOWN_LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .execute(task),
                halt);
    }

    @Override
    public void fatal(String message, @Nullable Throwable cause) {
        if (cause instanceof JoinExhaustedException) {
            LOG.error(message);
            shutdown.complete(ShutdownMode.failed(1, message));
            return;
        }
        LOG.atError().setCause(cause).log(message);
        stop(ShutdownMode.failed(EXIT_STATUS, Causes.append(message, cause)));
    }

    @Override
    public void restart(String reason) {
        LOG.atError().addKeyValue("reason", reason).log("Restarting the server to repair its Raft data");
        stop(ShutdownMode.restartFor(reason));
    }

    private void stop(ShutdownMode mode) {
        if (shutdown.complete(mode)) {
            // The shutdown may wait forever for the disk or thread that failed.
            delayedExecutor.execute(() -> halt.accept(mode.reason()));
        }
    }
}
