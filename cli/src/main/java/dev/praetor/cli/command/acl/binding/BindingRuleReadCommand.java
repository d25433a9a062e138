package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl binding-rule read}. */
public final class BindingRuleReadCommand extends AclCommand {

    private final BindingRuleId id = new BindingRuleId(flags, "read");
    private final AclOutput output = new AclOutput(flags, BindingRuleCreateCommand.META);

    public BindingRuleReadCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        id.require("Must specify the -id parameter.");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        String fullId = id.resolve(agent);
        output.print(
                agent,
                BindingRuleId.read(agent, fullId, "Error reading binding rule \"" + fullId + "\""),
                new BindingRuleView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl binding-rule read -id ID [options]

              Shows a binding rule. The ID can be shortened to a unique prefix.\
            """);
    }
}
