package dev.praetor.cli.command.acl.method;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl auth-method delete}. */
public final class AuthMethodDeleteCommand extends AclCommand {

    private final Setting<String> name = flags.string("name", "", "Name of the auth method to delete.");

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        AuthMethodReadCommand.requireName(name);
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        agent.delete(AuthMethodReadCommand.target(name.get()), "Auth method", name.get());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl auth-method delete -name NAME [options]

              Deletes an auth method, its binding rules and all tokens that it issued.\
            """);
    }
}
