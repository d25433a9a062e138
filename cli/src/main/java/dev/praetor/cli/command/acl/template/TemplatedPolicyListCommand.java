package dev.praetor.cli.command.acl.template;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code acl templated-policy list}. */
public final class TemplatedPolicyListCommand extends AclCommand {

    private final TemplateOutput output = new TemplateOutput(flags);

    public TemplatedPolicyListCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        Map<String, @Nullable Object> templates = new TreeMap<>(
                agent.read(new Target("/v1/acl/templated-policies"), "Failed to retrieve the templated policies list"));
        templates.replaceAll((name, template) -> TemplateOutput.printedFields(template));
        output.print(agent, templates, String.join("\n", templates.keySet()) + "\n");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl templated-policy list [options]

              Lists the templated policies: built-in policies for common cases that take a
              variable, such as a service name.\
            """);
    }
}
