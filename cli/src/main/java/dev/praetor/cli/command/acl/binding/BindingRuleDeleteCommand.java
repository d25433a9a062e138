package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl binding-rule delete}. */
public final class BindingRuleDeleteCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final BindingRuleId id = new BindingRuleId(flags, "delete");
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(arguments, terminal, rest -> id.require("Must specify the -id parameter"), this::delete);
    }

    private void delete(AclAgent agent) throws AclFailure {
        String fullId = id.resolve(agent);
        agent.delete(BindingRuleId.target(fullId), "Error deleting binding rule \"" + fullId + "\"");
        agent.terminal().out().println("Binding rule \"" + fullId + "\" deleted successfully");
    }

    @Override
    public String help() {
        return runner.help("""
            Usage: praetor acl binding-rule delete -id ID [options]

              Deletes a binding rule. Existing tokens keep the permissions that it granted.\
            """);
    }
}
