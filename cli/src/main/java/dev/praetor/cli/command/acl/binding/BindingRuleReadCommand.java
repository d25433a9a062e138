package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code acl binding-rule read}. */
public final class BindingRuleReadCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final BindingRuleId id = new BindingRuleId(flags, "read");
    private final AclOutput output = new AclOutput(flags, BindingRuleCreateCommand.META);
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(arguments, terminal, rest -> id.require("Must specify the -id parameter."), this::read);
    }

    private void read(AclAgent agent) throws AclFailure {
        String fullId = id.resolve(agent);
        output.print(
                agent,
                BindingRuleId.read(agent, fullId, "Error reading binding rule \"" + fullId + "\""),
                new BindingRuleView());
    }

    @Override
    public String help() {
        return runner.help("""
            Usage: praetor acl binding-rule read -id ID [options]

              Shows a binding rule. The ID can be shortened to a unique prefix.\
            """);
    }
}
