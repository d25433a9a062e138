package dev.praetor.cli.command.lock;

import dev.praetor.base.process.JobTether;
import dev.praetor.base.process.Subreaper;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.AgentName;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.RenewedSession;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.GoPath;
import dev.praetor.cli.process.CommandProcess;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.process.SignalForwarder;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** {@code lock}: runs a child process while holding a lock, and stops it if the lock is lost. */
public final class LockCommand implements Command {

    private final FlagSet commandFlags = new FlagSet().withChildAt(1);
    private final Setting<Long> limit = commandFlags.integer(
            "n",
            1,
            "Number of processes that may hold the lock at once. Above the default of 1, the lock is a semaphore.");
    private final Setting<Long> monitorRetry = commandFlags.integer(
            "monitor-retry", 3, "Has no effect. Errors are tolerated until 15 seconds after the last session renewal.");
    private final Setting<String> name =
            commandFlags.string("name", "", "Session name. Derived from the command by default.");
    private final Setting<Boolean> passInput =
            commandFlags.bool("pass-stdin", "Forwards standard input to the command.");
    private final Setting<Duration> timeout = commandFlags.duration(
            "timeout",
            Duration.ZERO,
            "Gives up after waiting this long for the lock, such as 30s. Waits forever by default.");
    private final Setting<Duration> deprecatedTry =
            commandFlags.duration("try", Duration.ZERO, "Deprecated name of -timeout.");
    private final Setting<Boolean> childExitCode =
            commandFlags.bool("child-exit-code", "Exits with status 2 when the command fails.");
    private final Setting<Boolean> shell =
            commandFlags.bool("shell", true, "Passes the command to $SHELL instead of running it directly.");
    private final Setting<Boolean> verbose = commandFlags.bool("verbose", "Prints progress messages.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        try (OwnedTimers timers = new SleepingTimers("session-timers")) {
            return run(arguments, terminal, Clock.SYSTEM, timers);
        }
    }

    int run(List<String> arguments, Terminal terminal, Clock clock, Timers timers) {
        List<String> rest = requests.parse(arguments, terminal);
        String error = usageError(rest);
        if (!error.isEmpty()) {
            return terminal.fail(error);
        }
        ConsulClient agent = requests.connect(terminal);
        AgentName.of(agent, terminal);
        return runLocked(
                new LockStore(new RenewedSession.Context(
                        () -> agent, target -> requests.applyScope(target, terminal), clock, timers)),
                rest,
                new LockProgress(terminal, verbose.get()));
    }

    private int runLocked(LockStore store, List<String> rest, LockProgress progress) {
        List<String> child = rest.subList(1, rest.size());
        HeldLock lock = createLock(store, rest.getFirst(), child, progress);
        if (lock == null) {
            return 1;
        }
        CompletableFuture<String> interruption = Interruption.of(progress.terminal());
        SignalForwarder signals = SignalForwarder.of(progress.terminal(), interruption);
        JobTether tether = tether(progress.terminal());
        Subreaper subreaper = becomeSubreaper(progress.terminal());
        progress.print("Attempting lock acquisition");
        if (!acquire(lock, interruption, progress.terminal())) {
            return 1;
        }
        CommandProcess.Input input =
                passInput.get() ? new CommandProcess.Input.Inherit() : new CommandProcess.Input.None();
        int code = new LockedProcess(lock, interruption, signals, progress)
                .run(child, shell.get(), input, subreaper, tether);
        if (tether != null) {
            tether.release();
        }
        if (!cleanUp(lock, progress)) {
            return 1;
        }
        return childExitCode.get() ? code : 0;
    }

    /** Returns null where {@link #becomeSubreaper} does. */
    private static @Nullable JobTether tether(Terminal terminal) {
        if (!terminal.isProcess() || !Subreaper.isSupported()) {
            return null;
        }
        try {
            return JobTether.start();
        } catch (IOException e) {
            terminal.error()
                    .println("Warning: the child will outlive the lock if this process is killed: " + e.getMessage());
            return null;
        }
    }

    /** Returns null on other systems than Linux, and inside another program, which has children of its own. */
    private static @Nullable Subreaper becomeSubreaper(Terminal terminal) {
        if (!terminal.isProcess() || !Subreaper.isSupported()) {
            return null;
        }
        try {
            return Subreaper.become();
        } catch (IOException e) {
            terminal.error()
                    .println("Warning: " + e.getMessage()
                            + ", so the child's background processes may outlive the lock. Allow that call in"
                            + " the sandbox.");
            return null;
        }
    }

    private String usageError(List<String> rest) {
        if (limit.get() <= 0) {
            return "Lock holder limit must be positive";
        }
        if (rest.size() < 2) {
            return "Key prefix and child command must be specified";
        }
        if (timeout.get().isNegative() || deprecatedTry.get().isNegative()) {
            return "Timeout must be positive";
        }
        return monitorRetry.get() < 0 ? "Number for 'monitor-retry' must be >= 0" : "";
    }

    /** Creates the mutex or semaphore. Returns null after printing an error. */
    private @Nullable HeldLock createLock(LockStore store, String path, List<String> child, LockProgress progress) {
        String prefix = path.startsWith("/") ? path.substring(1) : path;
        String session = name.get().isEmpty()
                ? "Consul lock for '" + String.join(" ", child) + "' at '" + prefix + "'"
                : name.get();
        Duration acquireTimeout = timeout.get().isZero() ? deprecatedTry.get() : timeout.get();
        LockSettings settings = new LockSettings(session, acquireTimeout);
        if (limit.get() == 1) {
            String key = GoPath.join(prefix, ".lock");
            progress.print("Setting up lock at path: " + key);
            return new Mutex(store, key, settings);
        }
        progress.print("Setting up semaphore (limit " + limit.get() + ") at prefix: " + prefix);
        if (prefix.isEmpty()) {
            progress.terminal().error().println("Lock setup failed: missing prefix");
            return null;
        }
        return new Semaphore(store, prefix, limit.get(), settings);
    }

    private static boolean acquire(HeldLock lock, CompletableFuture<String> interruption, Terminal terminal) {
        CompletableFuture<Boolean> acquiring = new CompletableFuture<>();
        Thread acquirer = Thread.ofVirtual().name("lock-acquisition").start(() -> {
            try {
                acquiring.complete(lock.acquire());
            } catch (LockException | InterruptedException | RuntimeException e) {
                acquiring.completeExceptionally(e);
            }
        });
        try {
            boolean held = interruption
                    .thenApply(signal -> false)
                    .applyToEither(acquiring, each -> each)
                    .join();
            if (held) {
                return true;
            }
            terminal.error().println("Shutdown triggered or timeout during lock acquisition");
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            terminal.error().println("Lock acquisition failed: " + (cause == null ? e : cause).getMessage());
        }
        stop(acquirer);
        lock.abandon();
        return false;
    }

    /** Stops the acquiring thread. It creates the session, so it must finish before the session can be destroyed. */
    private static void stop(Thread acquirer) {
        acquirer.interrupt();
        try {
            acquirer.join(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean cleanUp(HeldLock lock, LockProgress progress) {
        try {
            lock.release();
        } catch (LockException e) {
            progress.terminal().error().println("Lock release failed: " + e.getMessage());
            return false;
        }
        try {
            progress.print(lock.destroy() ? "Cleanup succeeded" : "Cleanup aborted, lock in use");
            return true;
        } catch (LockException e) {
            progress.terminal().error().println("Lock cleanup failed: " + e.getMessage());
            return false;
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor lock [options] prefix child...

              Acquires a lock in the KV store, runs a command while holding it, and releases
              it when the command exits. Only one process at a time can hold the lock for a
              prefix. Use -n to allow more holders (a semaphore).

              If the lock is lost or praetor is interrupted, the child receives SIGTERM.
              After five seconds, it is killed along with its descendants. SIGHUP and
              SIGUSR1 are forwarded to the child, and CONSUL_LOCK_HELD=true is set in its
              environment. The lock also counts as lost if its session cannot be renewed
              for 15 seconds.

                  $ praetor lock backups/nightly ./backup --all\
            """);
    }
}
