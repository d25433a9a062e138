package dev.praetor.cli.command.acl.policy;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl policy delete}. */
public final class PolicyDeleteCommand extends AclCommand {

    private final PolicySelector selector = new PolicySelector(flags, "delete", "Name of the policy to delete.");

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        selector.requireOne();
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        String id = selector.id(agent);
        agent.delete(new Target(PolicySelector.PATH, id), "Policy", id);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl policy delete [options] -id POLICY

              Deletes the policy selected by -id or -name. Tokens and roles that use it lose
              its permissions.\
            """);
    }
}
