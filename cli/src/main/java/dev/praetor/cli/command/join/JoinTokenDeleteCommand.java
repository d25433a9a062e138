package dev.praetor.cli.command.join;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.join.JoinToken;
import java.io.IOException;
import java.util.List;

/** {@code join-token delete}: revokes a join token. */
public final class JoinTokenDeleteCommand implements Command {

    private final ClientFlags client = new ClientFlags();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, client.flags(), terminal);
        if (rest.size() != 1) {
            return failWithHelp(terminal, "Specify exactly one join token or its ID.");
        }
        try {
            String argument = DataArgument.text(rest.getFirst(), terminal.in()).strip();
            // Only the ID goes into the URL, which may be logged.
            String id = argument.startsWith(JoinToken.PREFIX)
                    ? JoinToken.id(JoinToken.parse(argument).secret())
                    : argument;
            client.connect(terminal)
                    .delete(new Target("/v1/praetor/join-token/", id))
                    .requireSuccess();
            terminal.out().println("Deleted join token " + id);
            return 0;
        } catch (ClientException | IOException | IllegalArgumentException e) {
            return terminal.fail("Error deleting the join token: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor join-token delete [options] ID | TOKEN | @FILE

              Deletes a join token. Machines that have joined with it are not affected.\
            """, client.flags(), new FlagSet());
    }
}
