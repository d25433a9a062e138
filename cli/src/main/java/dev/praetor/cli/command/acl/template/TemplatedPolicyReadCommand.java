package dev.praetor.cli.command.acl.template;

import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl templated-policy read}. */
public final class TemplatedPolicyReadCommand extends AclCommand {

    private final Setting<String> name = flags.string("name", "", "Name of the templated policy to show.");
    private final Setting<Boolean> meta = flags.bool("meta", "Also shows the variable schema and the raw template.");
    private final TemplateOutput output = new TemplateOutput(flags);

    public TemplatedPolicyReadCommand() {
        flags.withArguments(FlagSet.Arguments.TOLERATED);
    }

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        if (name.get().isEmpty()) {
            throw new AclFailure("Must specify the -name parameter");
        }
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        Map<String, @Nullable Object> template = agent.read(
                new Target("/v1/acl/templated-policy/name/" + name.get()),
                "Error reading templated policy \"" + name.get() + "\"");
        output.print(agent, TemplateOutput.printedFields(template), text(template));
    }

    private String text(Map<String, @Nullable Object> template) {
        String templateName = Fields.text(template, "TemplateName");
        StringBuilder out = new StringBuilder();
        out.append("Name:            ").append(templateName);
        out.append("\nDescription:     ").append(Fields.text(template, "Description"));
        out.append("\nInput variables:");
        String example = "consul acl token create -templated-policy " + templateName;
        switch (templateName) {
            case "builtin/service" -> example += appendVariable(out, "The name of the service.", "api");
            case "builtin/node" -> example += appendVariable(out, "The node name.", "node-1");
            case "builtin/api-gateway" ->
                example += appendVariable(out, "The api gateway service name.", "api-gateway");
            default -> out.append(" None\n");
        }
        out.append("Example usage:\n\t").append(example).append('\n');
        if (meta.get()) {
            String schema = Fields.text(template, "Schema");
            out.append(schema.isEmpty() ? "" : "Schema:\n" + schema + "\n\n");
            out.append("Raw Template:\n")
                    .append(Fields.text(template, "Template"))
                    .append('\n');
        }
        return out.toString();
    }

    /** Appends the description of the {@code name} variable and returns the flag that sets it in the example. */
    private static String appendVariable(StringBuilder out, String description, String example) {
        out.append("\n\tName: String - Required - ").append(description).append('\n');
        return " -var name:" + example;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl templated-policy read [options] TEMPLATED_POLICY

              Shows the description, variables and a usage example of the templated policy
              selected by -name.

                  $ praetor acl templated-policy read -name=builtin/service\
            """);
    }
}
