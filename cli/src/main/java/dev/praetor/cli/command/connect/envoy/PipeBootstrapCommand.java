package dev.praetor.cli.command.connect.envoy;

import dev.praetor.base.go.FileErrors;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code connect envoy pipe-bootstrap}: lets a script give a bootstrap to Envoy without storing it. */
public final class PipeBootstrapCommand implements Command {
    private static final int MAX_BYTES = 16 << 20;

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (arguments.size() != 1) {
            return SHOW_HELP;
        }
        try {
            byte[] bootstrap = terminal.in().readNBytes(MAX_BYTES + 1);
            if (bootstrap.length > MAX_BYTES) {
                return terminal.fail("The bootstrap exceeds the limit of " + MAX_BYTES + " bytes.");
            }
            BootstrapPipe.send(Path.of(arguments.getFirst()), bootstrap);
            return 0;
        } catch (IOException e) {
            return terminal.fail("Error writing to " + arguments.getFirst() + ": " + FileErrors.reason(e));
        }
    }

    @Override
    public String help() {
        return """
            Usage: praetor connect envoy pipe-bootstrap PIPE

              Copies a bootstrap from standard input to a named pipe, and removes the pipe.\
            """;
    }
}
