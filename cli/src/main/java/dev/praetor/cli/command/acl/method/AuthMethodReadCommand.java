package dev.praetor.cli.command.acl.method;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl auth-method read}. */
public final class AuthMethodReadCommand extends AclCommand {

    private final Setting<String> name = flags.string("name", "", "Name of the auth method to show.");
    private final AclOutput output = new AclOutput(flags, AuthMethodCreateCommand.META);

    static Target target(String name) {
        return new Target("/v1/acl/auth-method/", name);
    }

    /** Rejects an empty name. */
    static void requireName(Setting<String> name) throws AclFailure {
        if (name.get().isEmpty()) {
            throw new AclFailure("Must specify the -name parameter");
        }
    }

    public AuthMethodReadCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        requireName(name);
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        Map<String, @Nullable Object> method = agent.require(
                target(name.get()),
                "Error reading auth method \"" + name.get() + "\"",
                "Auth method not found with name \"" + name.get() + "\"");
        output.print(agent, method, new AuthMethodView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl auth-method read -name NAME [options]

              Shows an auth method and its configuration.\
            """);
    }
}
