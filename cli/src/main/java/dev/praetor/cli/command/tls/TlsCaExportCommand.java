package dev.praetor.cli.command.tls;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Objects;

/** {@code tls ca export}: prints the trusted cluster CAs. */
public final class TlsCaExportCommand implements Command {
    private final ClientFlags client = new ClientFlags();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, client.flags(), terminal);
        if (!rest.isEmpty()) {
            return failWithHelp(terminal, "This command takes no arguments.");
        }
        try {
            List<String> cas =
                    new ClusterCaClient(client.connect(terminal)).status().certificates();
            terminal.out()
                    .println(String.join("", Objects.requireNonNullElse(cas, List.of()))
                            .strip());
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error reading the cluster CA: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor tls ca export [options]

              Prints the CA certificate of a cluster that "praetor init" created. During a
              rotation, it prints both the new and the old certificate.\
            """, client.flags(), new FlagSet());
    }
}
