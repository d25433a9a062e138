package dev.praetor.cli.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.start.ProcessSignal;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Forwards SIGHUP (often used to reload configuration) and SIGUSR1 (application-defined) to a command's child process.
 * Thread-safe. The child is started under this object's lock, so a signal that arrives meanwhile waits for it.
 */
public final class SignalForwarder {

    @GuardedBy("this")
    private @Nullable CommandProcess child;

    /** Starts the child process that will receive the signals. */
    public interface Starter {
        CommandProcess start() throws IOException;
    }

    private SignalForwarder() {}

    /**
     * Installs signal handlers for the rest of the command.
     *
     * @param interruption completed by a SIGHUP that arrives while no child is running, so that the command exits as it
     *     would by default
     */
    public static SignalForwarder of(Terminal terminal, CompletableFuture<String> interruption) {
        SignalForwarder signals = new SignalForwarder();
        if (terminal.isProcess()) {
            ProcessSignal.handle("HUP", () -> {
                if (!signals.forward("HUP")) {
                    interruption.complete("HUP");
                }
            });
            ProcessSignal.handle("USR1", () -> signals.forward("USR1"));
        }
        return signals;
    }

    /** Forwards a signal and returns whether a child was running. */
    public synchronized boolean forward(String signal) {
        if (child == null) {
            return false;
        }
        child.signal(signal);
        return true;
    }

    /** Starts a child and forwards signals to it until {@link #childExited} is called. */
    public synchronized CommandProcess start(Starter starter) throws IOException {
        CommandProcess started = starter.start();
        child = started;
        return started;
    }

    /** Stops forwarding signals. */
    public synchronized void childExited() {
        child = null;
    }
}
