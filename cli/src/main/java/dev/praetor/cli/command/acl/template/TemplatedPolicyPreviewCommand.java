package dev.praetor.cli.command.acl.template;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.command.acl.GrantFlags;
import dev.praetor.cli.command.acl.PolicyView;
import dev.praetor.cli.command.acl.TemplatedPolicies;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl templated-policy preview}. */
public final class TemplatedPolicyPreviewCommand extends AclCommand {

    private final Setting<String> name =
            flags.string("name", "", "Templated policy to render. Set its variables with -var.");
    private final Setting<String> file =
            flags.string("file", "", "HCL or JSON file that contains one templated policy and its variables.");
    private final Setting<List<String>> variables = GrantFlags.variables(flags, "-name flag");
    private final AclOutput output = new AclOutput(flags);

    public TemplatedPolicyPreviewCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (name.get().isEmpty() && file.get().isEmpty()) {
            throw new AclFailure("Cannot preview a templated policy without specifying -name or -file");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        List<Map<String, @Nullable Object>> selected = new ArrayList<>();
        if (!name.get().isEmpty()) {
            selected.add(TemplatedPolicies.of(name.get(), variables.get()));
        }
        if (!file.get().isEmpty()) {
            selected.addAll(TemplatedPolicies.ofFile(file.get(), agent.terminal()));
        }
        if (selected.size() != 1) {
            throw new AclFailure("Can only preview a single templated policy at a time.");
        }
        Map<String, @Nullable Object> template = selected.getFirst();
        Object templateVariables = template.get("TemplateVariables");
        output.print(
                agent,
                agent.post(
                        new Target("/v1/acl/templated-policy/preview/" + Fields.text(template, "TemplateName")),
                        templateVariables == null ? null : Fields.object(templateVariables),
                        "Failed to generate the templated policy preview"),
                new PolicyView());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl templated-policy preview [options]

              Shows the policy that a templated policy generates for the given variables.

                  $ praetor acl templated-policy preview -name=builtin/service -var=name:web\
            """);
    }
}
