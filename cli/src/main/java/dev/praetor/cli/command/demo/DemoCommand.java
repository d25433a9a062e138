package dev.praetor.cli.command.demo;

import dev.praetor.base.Platform;
import dev.praetor.base.time.OwnedTimers;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.process.Interruption;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** {@code demo}: runs a guided tour on a temporary cluster. See docs/start/demo.md. */
public final class DemoCommand implements Command {

    private static final int INTERRUPTED = 130;

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> auto = flags.bool("auto", "Takes all steps without waiting for Enter.");

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!CommandSetup.parse(arguments, flags, terminal).isEmpty()) {
            return failWithHelp(terminal, "This command takes no arguments.");
        }
        if (Platform.current() != Platform.UNIX) {
            return terminal.fail("The demo's servers store data on disk, which needs Linux. Run it in a Linux container"
                    + " or virtual machine, or try \"praetor agent -dev\".");
        }
        String home = System.getProperty("praetor.home");
        if (home == null) {
            return terminal.fail("The demo starts its agents with the launcher. Run it as \"./praetor demo\".");
        }
        CompletableFuture<String> signal = Interruption.of(terminal);
        Narrator narrator = new Narrator(terminal, auto.get());
        int code;
        try (DemoPorts ports = DemoPorts.reserve();
                OwnedTimers timers = new SleepingTimers("demo-timers");
                Workspace workspace = Workspace.create(Path.of(home, "praetor"), terminal.environment())) {
            FutureTask<Boolean> tour = new FutureTask<>(new Tour(workspace, ports, timers, narrator)::run);
            // The tour has its own thread, because a read from the terminal cannot be interrupted.
            Thread.ofPlatform().daemon().name("demo-tour").start(tour);
            var _ = signal.thenRun(() -> {
                narrator.mute();
                tour.cancel(true);
            });
            code = exitCode(tour, terminal);
        } catch (IOException e) {
            return terminal.fail("Error: " + e.getMessage());
        }
        terminal.out().println("\nStopped the cluster and deleted its files.");
        return code;
    }

    private static int exitCode(FutureTask<Boolean> tour, Terminal terminal) {
        try {
            return tour.get() ? 0 : 1;
        } catch (CancellationException | InterruptedException e) {
            return INTERRUPTED;
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            terminal.error().println("\nError: " + (cause instanceof RuntimeException ? cause : cause.getMessage()));
            terminal.error().flush();
            return 1;
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor demo [options]

              Starts three servers, a client agent and a sample application on 127.0.0.1.
              Each press of Enter takes one step: kill an instance, kill the leader, stop a
              bad change at a canary, and roll back a manual edit. Exits with 0 only if
              every claim held.

              The demo ignores CONSUL_* variables and any other agent on this machine.
              Ctrl-C stops it and deletes its files. It needs Linux.\
            """, new FlagSet(), flags);
    }
}
