package dev.praetor.interop.warm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.build.TestProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A pool of {@link WarmJvm}s for agents. It starts another JVM whenever all are in use. Thread-safe. */
public final class WarmAgents implements AutoCloseable {

    /** Like Consul, a server exits with 1 on SIGINT. */
    private static final int INTERRUPTED = 1;

    private static final int STOP_TIMEOUT_SECONDS = 5;

    private final Path launcher;
    private final Map<String, String> environment;
    private final Path scratch;

    @GuardedBy("this")
    private final List<WarmJvm> all = new ArrayList<>();

    @GuardedBy("this")
    private final Deque<WarmJvm> idle = new ArrayDeque<>();

    /**
     * Creates an empty pool.
     *
     * @param environment extra variables for every agent
     * @param scratch a directory for the JVMs' own files
     */
    public WarmAgents(Path launcher, Map<String, String> environment, Path scratch) {
        this.launcher = launcher;
        this.environment = environment;
        this.scratch = scratch;
    }

    /** An agent in one of the JVMs. Its owner must call {@link #stop} once. */
    public final class Running {

        private final WarmJvm jvm;
        private final CompletableFuture<Integer> status;

        private Running(WarmJvm jvm, CompletableFuture<Integer> status) {
            this.jvm = jvm;
            this.status = status;
        }

        /** Completes when the agent has exited. */
        public CompletableFuture<Integer> status() {
            return status;
        }

        /** Stops the agent with SIGINT, or kills it after a few seconds, and returns its exit status. */
        public int stop() {
            if (!status.isDone() && shutsDownInOrder()) {
                release(jvm);
            } else {
                jvm.close();
            }
            return status.join();
        }

        private boolean shutsDownInOrder() {
            try {
                jvm.interrupt();
                return status.get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS) == INTERRUPTED;
            } catch (IOException | ExecutionException | TimeoutException e) {
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    /** Starts an agent without waiting for it. The arguments begin with {@code agent}, and its paths must be absolute. */
    public Running start(List<String> arguments, Path log) throws IOException {
        WarmJvm jvm = acquire();
        CompletableFuture<Integer> status =
                jvm.run(new Invocation(arguments, Map.of(), Path.of("/dev/null"), log, log));
        TestProcesses.add(log, String.join(" ", arguments), () -> !status.isDone(), jvm::close);
        return new Running(jvm, status);
    }

    private synchronized WarmJvm acquire() throws IOException {
        if (!idle.isEmpty()) {
            return idle.pop();
        }
        WarmJvm jvm = WarmJvm.forAgents(launcher, environment, scratch);
        all.add(jvm);
        return jvm;
    }

    private synchronized void release(WarmJvm jvm) {
        idle.push(jvm);
    }

    /** Kills all JVMs. */
    @Override
    public synchronized void close() {
        all.forEach(WarmJvm::close);
    }
}
