package dev.praetor.cli.command.acl.policy;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl policy delete}. */
public final class PolicyDeleteCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final PolicySelector selector = new PolicySelector(flags, "delete", "Name of the policy to delete.");
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(arguments, terminal, rest -> selector.requireOne(), this::delete);
    }

    private void delete(AclAgent agent) throws AclFailure {
        String id = selector.id(agent);
        agent.delete(new Target(PolicySelector.PATH, id), "Error deleting policy \"" + id + "\"");
        agent.terminal().out().println("Policy \"" + id + "\" deleted successfully");
    }

    @Override
    public String help() {
        return runner.help("""
            Usage: praetor acl policy delete [options] -id POLICY

              Deletes the policy selected by -id or -name. Tokens and roles that use it lose
              its permissions.\
            """);
    }
}
