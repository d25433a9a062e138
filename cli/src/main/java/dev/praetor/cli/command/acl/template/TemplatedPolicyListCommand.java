package dev.praetor.cli.command.acl.template;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommandRunner;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code acl templated-policy list}. */
public final class TemplatedPolicyListCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final TemplateOutput output = new TemplateOutput(flags);
    private final AclCommandRunner runner = new AclCommandRunner(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        return runner.run(arguments, terminal, this::list);
    }

    private void list(AclAgent agent) throws AclFailure {
        Map<String, @Nullable Object> templates = new TreeMap<>(
                agent.read(new Target("/v1/acl/templated-policies"), "Failed to retrieve the templated policies list"));
        templates.replaceAll((name, template) -> TemplateOutput.printedFields(template));
        output.print(agent, templates, String.join("\n", templates.keySet()) + "\n");
    }

    @Override
    public String help() {
        return runner.help("""
            Usage: praetor acl templated-policy list [options]

              Lists the templated policies: built-in policies for common cases that take a
              variable, such as a service name.\
            """);
    }
}
