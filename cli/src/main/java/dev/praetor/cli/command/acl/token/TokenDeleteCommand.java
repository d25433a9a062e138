package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl token delete}. */
public final class TokenDeleteCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final AccessorFlags accessor = new AccessorFlags(flags, "delete", "");
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(
                arguments,
                terminal,
                rest -> accessor.requireOne(
                        terminal,
                        "Must specify the -accessor-id parameter",
                        "Use the -accessor-id parameter to specify token by Accessor ID."),
                this::delete);
    }

    private void delete(AclAgent agent) throws AclFailure {
        String id = accessor.id(agent, "Error determining token ID");
        agent.delete(AccessorFlags.target(id), "Error deleting token \"" + id + "\"");
        agent.terminal().out().println("Token \"" + id + "\" deleted successfully");
    }

    @Override
    public String help() {
        return runner.help("""
            Usage: praetor acl token delete [options] -accessor-id TOKEN

              Deletes an ACL token. Requests that use it are rejected from then on.\
            """);
    }
}
