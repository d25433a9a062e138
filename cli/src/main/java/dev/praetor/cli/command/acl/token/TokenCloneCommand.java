package dev.praetor.cli.command.acl.token;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.TokenView;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;

/** {@code acl token clone}. */
public final class TokenCloneCommand extends AclCommand {

    private final AccessorFlags accessor =
            new AccessorFlags(flags, "clone", " Use 'anonymous' for the anonymous token.");
    private final Setting<String> description = flags.string("description", "", "Description of the new token.");
    private final AclOutput output = new AclOutput(flags);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        accessor.requireOne(
                terminal,
                "Cannot update a token without specifying the -accessor-id parameter",
                "The -id parameter is deprecated. Use the -accessor-id parameter instead.");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        String id = accessor.id(agent, "Error determining token Accessor ID");
        output.print(
                agent,
                agent.write(
                        new Target("/v1/acl/token/" + id + "/clone"),
                        Map.of("Description", description.get()),
                        "Error cloning token"),
                new TokenView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl token clone [options]

              Creates a token with the same permissions as an existing one, but with a new
              accessor ID and secret.

                  $ praetor acl token clone -accessor-id=4be56c77 -description="second rack"\
            """);
    }
}
