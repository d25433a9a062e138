package dev.praetor.cli.command.acl.policy;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.PolicyView;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl policy read}. */
public final class PolicyReadCommand extends AclCommand {

    private final PolicySelector selector = new PolicySelector(flags, "read", "Name of the policy to show.");
    private final AclOutput output = new AclOutput(flags, PolicyCreateCommand.META);

    public PolicyReadCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        selector.requireOne();
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.print(agent, selector.isByName() ? byName(agent) : byId(agent), new PolicyView());
    }

    private Map<String, @Nullable Object> byName(AclAgent agent) throws AclFailure {
        String name = selector.name().get();
        return selector.byName(agent, "Error reading policy \"name:" + name + "\"", "Error policy not found: ");
    }

    private Map<String, @Nullable Object> byId(AclAgent agent) throws AclFailure {
        String id = selector.id(agent);
        return agent.read(new Target(PolicySelector.PATH, id), "Error reading policy \"id:" + id + "\"");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl policy read [options] POLICY

              Shows a policy and its rules. Select it by -name, or by -id with the ID or a
              unique prefix.

                  $ praetor acl policy read -name=app-write
                  $ praetor acl policy read -id=fdabbcb5\
            """);
    }
}
