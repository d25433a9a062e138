package dev.praetor.cli.command.lock;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoExec;
import dev.praetor.base.process.JobTether;
import dev.praetor.base.process.ProcessFamily;
import dev.praetor.base.process.Subreaper;
import dev.praetor.cli.command.RenewedSession;
import dev.praetor.cli.process.CommandProcess;
import dev.praetor.cli.process.SignalForwarder;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs a child process while a lock is held (cli.md section 2.2, row lock). Single-use; confined to the command's thread.
 *
 * <p>The <em>job</em> is the child and every process that it starts. If the lock is lost, the command is interrupted or a
 * signal kills the child, the whole job is terminated, and killed after a grace period. No lock delay follows a release,
 * so {@link #run} then returns only after the last of these processes has exited. If the child exits by itself, its
 * background processes keep running, so that a script can start a daemon.
 */
final class LockedProcess {

    private static final int FAILED = 2;

    /** A signal to the process group may end a child that handles it before this process has run its own handler. */
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(500);

    /** A process that still runs this long after SIGKILL is reported. */
    private static final Duration KILL_PATIENCE = Duration.ofSeconds(2);

    private static final int MAX_LISTED_SURVIVORS = 10;

    private final HeldLock lock;
    private final CompletableFuture<String> interruption;
    private final SignalForwarder signals;
    private final LockProgress progress;
    private final Terminal terminal;

    /**
     * Creates an instance without starting the child.
     *
     * @param interruption completes with the name of the signal that interrupted the command
     * @param signals the signals to forward to the running child
     */
    LockedProcess(
            HeldLock lock, CompletableFuture<String> interruption, SignalForwarder signals, LockProgress progress) {
        this.lock = lock;
        this.interruption = interruption;
        this.signals = signals;
        this.progress = progress;
        this.terminal = progress.terminal();
    }

    /** Runs the child and waits for it. Returns 2 if it failed on its own or could not be started, and 0 otherwise. */
    int run(
            List<String> arguments,
            boolean shell,
            CommandProcess.Input input,
            @Nullable Subreaper subreaper,
            @Nullable JobTether tether) {
        CompletableFuture<Void> loss = lock.monitor();
        progress.print("Starting handler");
        Map<String, String> environment = tether == null
                ? Map.of("CONSUL_LOCK_HELD", "true")
                : Map.of("CONSUL_LOCK_HELD", "true", tether.variable(), "1");
        CommandProcess child;
        try {
            child = signals.start(
                    () -> CommandProcess.startInSameGroup(terminal, arguments, shell, environment, input));
        } catch (IOException e) {
            terminal.error().println("Error starting handler: " + e.getMessage());
            return FAILED;
        }
        if (tether != null) {
            tether.attach(child.id());
        }
        ProcessFamily job = child.family(subreaper);
        CompletableFuture<Integer> exit = awaitExit(child);
        CompletableFuture.anyOf(exit, interruption, loss).join();
        if (exit.isDone()) {
            boolean killed = GoExec.isSignal(exit.join());
            if (!killed && !interruption.isDone() && !loss.isDone()) {
                job.awaitExit(SIGNAL_DELAY);
            }
            if ((killed || interruption.isDone() || loss.isDone()) && !stop(job, List.of("TERM"), lock.grace())) {
                awaitSurvivors(job);
            }
            report(exit.join());
            progress.print("Child terminated, releasing lock");
            // A signal to the process group interrupts the command and ends the child at the same time.
            return exit.join() == 0 || (GoExec.isSignal(exit.join()) && interruption.isDone()) ? 0 : FAILED;
        }
        terminate(child, job, interruption.getNow(""), exit);
        return 0;
    }

    private static CompletableFuture<Integer> awaitExit(CommandProcess child) {
        CompletableFuture<Integer> exit = new CompletableFuture<>();
        Thread.ofVirtual().name("child").start(() -> {
            try {
                exit.complete(child.await());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return exit;
    }

    /** Stops the job on another thread, because printing blocks if the job has filled the pipe that both write to. */
    private void terminate(CommandProcess child, ProcessFamily job, String signal, CompletableFuture<Integer> exit) {
        // The original signal comes first, because the child may handle SIGINT differently.
        List<String> stopSignals =
                signal.isEmpty() || signal.equals("TERM") ? List.of("TERM") : List.of(signal, "TERM");
        Duration grace = lock.grace();
        boolean overdue = lock.isOverdue();
        CompletableFuture<Boolean> stopped = CompletableFuture.supplyAsync(
                () -> stop(job, stopSignals, grace), Thread.ofPlatform().name("child-stop")::start);
        progress.print(signal.isEmpty() ? "Lock lost, killing child" : "Shutdown triggered, killing child");
        progress.print("Terminating child pid " + child.id());
        if (overdue) {
            terminal.error()
                    .println("Lock lost: the session could not be renewed for " + GoDuration.format(RenewedSession.TTL)
                            + ". Check the agent and its connection to the servers.");
        }
        boolean exited = stopped.join();
        if (!exited) {
            progress.print("Child did not exit after grace period of " + GoDuration.format(grace));
            progress.print("Killing child pid " + child.id());
            awaitSurvivors(job);
        }
        report(exit.join());
        if (exited) {
            progress.print("Child terminated");
        }
    }

    /** Signals the job, kills what remains after the grace period, and returns whether that was unnecessary. */
    private static boolean stop(ProcessFamily job, List<String> signals, Duration grace) {
        long started = System.nanoTime();
        signals.forEach(job::signal);
        if (job.awaitExit(grace.minusNanos(System.nanoTime() - started))) {
            return true;
        }
        job.kill(KILL_PATIENCE);
        return false;
    }

    /** Waits without a time limit, while the session is still being renewed. */
    private void awaitSurvivors(ProcessFamily job) {
        if (job.awaitExit(Duration.ZERO)) {
            return;
        }
        List<Long> ids = job.members().stream()
                .limit(MAX_LISTED_SURVIVORS)
                .map(ProcessHandle::pid)
                .toList();
        terminal.error()
                .println("Waiting for processes that survived SIGKILL: " + ids
                        + ". The lock is not released until they exit. If they belong to another user, stop"
                        + " them as that user.");
        terminal.error().flush();
        boolean exited;
        do {
            exited = job.kill(KILL_PATIENCE);
        } while (!exited);
    }

    private void report(int status) {
        if (status != 0) {
            terminal.error().println("Error running handler: " + GoExec.exitText(status));
        }
    }
}
