package dev.praetor.cli.command.watch;

import dev.praetor.base.go.GoExec;
import dev.praetor.cli.process.CommandProcess;
import dev.praetor.cli.process.SignalForwarder;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Runs a handler program for each result, until the program fails. */
final class ScriptSubscriber implements WatchSubscriber {

    private final Terminal terminal;
    private final List<String> arguments;
    private final boolean shell;
    private final SignalForwarder signals;

    ScriptSubscriber(Terminal terminal, List<String> arguments, boolean shell, SignalForwarder signals) {
        this.terminal = terminal;
        this.arguments = arguments;
        this.shell = shell;
        this.signals = signals;
    }

    @Override
    public boolean changed(String index, byte[] result) throws InterruptedException {
        byte[] line = Arrays.copyOf(result, result.length + 1);
        line[result.length] = '\n';
        CommandProcess child;
        try {
            child = signals.start(() -> CommandProcess.start(
                    terminal, arguments, shell, Map.of("CONSUL_INDEX", index), new CommandProcess.Input.Fixed(line)));
        } catch (IOException e) {
            terminal.error().println("Error starting handler: " + e.getMessage());
            return false;
        }
        int status = child.await();
        signals.childExited();
        if (status != 0) {
            terminal.error().println("Error executing handler: " + GoExec.exitText(status));
        }
        return status == 0;
    }

    @Override
    public int exitCode() {
        return 1;
    }
}
