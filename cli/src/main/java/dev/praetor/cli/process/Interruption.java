package dev.praetor.cli.process;

import dev.praetor.agent.start.ProcessSignal;
import dev.praetor.cli.terminal.Terminal;
import java.util.concurrent.CompletableFuture;

/**
 * Notifies a command of SIGINT and SIGTERM. The command also survives SIGUSR1, which it receives when an operator asks
 * the agent for a metrics dump by process name.
 */
public final class Interruption {

    private Interruption() {}

    /**
     * Installs signal handlers for the rest of the process's life.
     *
     * @return a future that completes with the name of the first signal ({@code INT} or {@code TERM}), or never if the
     *     command is running inside another program
     */
    public static CompletableFuture<String> of(Terminal terminal) {
        CompletableFuture<String> signal = new CompletableFuture<>();
        if (terminal.isProcess()) {
            for (String name : new String[] {"INT", "TERM"}) {
                ProcessSignal.handle(name, () -> signal.complete(name));
            }
            // A handler, because child processes would inherit an ignored signal.
            ProcessSignal.handle("USR1", () -> {});
        }
        return signal;
    }
}
