package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;

/** {@code acl binding-rule list}. */
public final class BindingRuleListCommand extends AclCommand {

    private final Setting<String> method = flags.string("method", "", "Lists only the rules of this auth method.");
    private final AclOutput output = new AclOutput(flags, BindingRuleCreateCommand.META);

    public BindingRuleListCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        Target target = new Target("/v1/acl/binding-rules");
        target.withIfSet("authmethod", method.get());
        output.print(agent, agent.list(target, "Failed to retrieve the binding rule list"), new BindingRuleView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl binding-rule list [options]

              Lists binding rules, optionally for a single auth method.\
            """);
    }
}
