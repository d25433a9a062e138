package dev.praetor.agent.start;

import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.NodeKeys;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles SIGINT, SIGTERM, SIGALRM and SIGUSR1 on JVM threads (docs/internals/consul/cli.md section 1.7). */
public final class Signals {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final CompletableFuture<ShutdownMode> shutdownRequest;
    /** {@code null} until the agent runs. */
    private volatile @Nullable Runnable printMetrics;

    private Signals(CompletableFuture<ShutdownMode> shutdownRequest) {
        this.shutdownRequest = shutdownRequest;
    }

    /** Installs the handlers. */
    public static Signals install(Settings settings, CompletableFuture<ShutdownMode> shutdownRequest) {
        boolean leaveOnInterrupt = !settings.get(NodeKeys.SKIP_LEAVE_ON_INTERRUPT);
        boolean leaveOnTerminate = settings.get(NodeKeys.LEAVE_ON_TERMINATE);
        Signals signals = new Signals(shutdownRequest);
        ProcessSignal.handle("INT", () -> signals.onShutdownSignal("interrupt", stop(leaveOnInterrupt)));
        ProcessSignal.handle("TERM", () -> signals.onShutdownSignal("terminated", stop(leaveOnTerminate)));
        // The JVM uses SIGUSR2 itself. And this signal ends a release that does not handle it, as an upgrade needs.
        ProcessSignal.handle("ALRM", () -> signals.onShutdownSignal("alarm clock", ShutdownMode.plannedRestart()));
        ProcessSignal.handle("USR1", signals::dumpMetrics);
        return signals;
    }

    private static ShutdownMode stop(boolean leave) {
        return leave ? ShutdownMode.leave() : ShutdownMode.stay();
    }

    private void onShutdownSignal(String name, ShutdownMode mode) {
        if (shutdownRequest.isDone()) {
            LOG.atInfo().addKeyValue("signal", name).log("Caught second signal, Exiting");
            Runtime.getRuntime().halt(1);
            return;
        }
        LOG.atInfo().addKeyValue("signal", name).log("Caught");
        if (mode.departure() == ShutdownMode.Departure.STAY) {
            LOG.info("Graceful shutdown disabled. Exiting");
        }
        shutdownRequest.complete(mode);
    }

    private void dumpMetrics() {
        Runnable print = printMetrics;
        if (print != null) {
            print.run();
        }
    }

    /** Enables the SIGUSR1 metrics dump. */
    public void started(Runnable print) {
        printMetrics = print;
    }
}
