package dev.praetor.cli.command.acl.method;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl auth-method delete}. */
public final class AuthMethodDeleteCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<String> name = flags.string("name", "", "Name of the auth method to delete.");
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(arguments, terminal, rest -> AuthMethodReadCommand.requireName(name), this::delete);
    }

    private void delete(AclAgent agent) throws AclFailure {
        agent.delete(AuthMethodReadCommand.target(name.get()), "Error deleting auth method \"" + name.get() + "\"");
        agent.terminal().out().println("Auth method \"" + name.get() + "\" deleted successfully");
    }

    @Override
    public String help() {
        return runner.help("""
            Usage: praetor acl auth-method delete -name NAME [options]

              Deletes an auth method, its binding rules and all tokens that it issued.\
            """);
    }
}
