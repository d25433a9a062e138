package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl binding-rule delete}. */
public final class BindingRuleDeleteCommand extends AclCommand {

    private final BindingRuleId id = new BindingRuleId(flags, "delete");

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        id.require("Must specify the -id parameter");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        String fullId = id.resolve(agent);
        agent.delete(BindingRuleId.target(fullId), "Binding rule", fullId);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl binding-rule delete -id ID [options]

              Deletes a binding rule. Existing tokens keep the permissions that it granted.\
            """);
    }
}
