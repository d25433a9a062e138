package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl token delete}. */
public final class TokenDeleteCommand extends AclCommand {

    private final AccessorFlags accessor = new AccessorFlags(flags, "delete", "");

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        accessor.requireOne(
                terminal,
                "Must specify the -accessor-id parameter",
                "Use the -accessor-id parameter to specify token by Accessor ID.");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        String id = accessor.id(agent, "Error determining token ID");
        agent.delete(AccessorFlags.target(id), "Token", id);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl token delete [options] -accessor-id TOKEN

              Deletes an ACL token. Requests that use it are rejected from then on.\
            """);
    }
}
