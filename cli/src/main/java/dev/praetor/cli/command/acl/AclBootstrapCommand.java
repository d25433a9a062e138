package dev.praetor.cli.command.acl;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** {@code acl bootstrap}: creates the initial management token. */
public final class AclBootstrapCommand extends AclCommand {

    private final AclOutput output = new AclOutput(flags);
    private String secret = "";

    public AclBootstrapCommand() {
        super(ScopedRequests::forDatacenter);
        flags.withArguments(FlagSet.Arguments.CHECKED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (arguments.size() > 1) {
            throw new AclFailure("This command takes up to one argument");
        }
        if (!arguments.isEmpty()) {
            String file = arguments.getFirst();
            try {
                secret = DataArgument.text(file.equals("-") ? file : "@" + file, terminal.in())
                        .strip();
            } catch (IOException e) {
                throw new AclFailure("Error reading provided token: " + e.getMessage());
            }
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        output.print(
                agent,
                agent.write(
                        new Target("/v1/acl/bootstrap"),
                        secret.isEmpty() ? Map.of() : Map.of("BootstrapSecret", secret),
                        "Failed ACL bootstrapping"),
                new TokenView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl bootstrap [options]

              Creates the cluster's initial management token, which has all permissions, and
              prints its secret. A cluster can be bootstrapped only once. To choose the
              secret yourself, pass a UUID in a file or on standard input:

                  $ praetor acl bootstrap
                  $ praetor acl bootstrap secret.txt
                  $ uuidgen | praetor acl bootstrap -\
            """);
    }
}
