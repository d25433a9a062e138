package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.command.acl.AclAgent;
import dev.praetor.cli.command.acl.AclCommand;
import dev.praetor.cli.command.acl.AclFailure;
import dev.praetor.cli.command.acl.AclOutput;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code acl binding-rule update}. */
public final class BindingRuleUpdateCommand extends AclCommand {

    private final BindingRuleId id = new BindingRuleId(flags, "update");
    private final BindingFlags binding = new BindingFlags(flags);
    private final Setting<Boolean> noMerge = flags.bool(
            "no-merge",
            "Replaces the whole rule instead of merging. Omitted fields are cleared; the ID and auth "
                    + "method are kept.");
    private final AclOutput output = new AclOutput(flags, BindingRuleCreateCommand.META);

    @Override
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {
        id.require("Cannot update a binding rule without specifying the -id parameter");
    }

    @Override
    protected void execute(AclAgent agent) throws AclFailure {
        output.requireKnownFormat();
        String fullId = id.resolve(agent);
        Map<String, @Nullable Object> current =
                BindingRuleId.read(agent, fullId, "Error when retrieving current binding rule");
        Map<String, @Nullable Object> rule = new LinkedHashMap<>(noMerge.get() ? Map.of() : current);
        if (noMerge.get()) {
            AclFailure.requireFlag("bind-type", binding.type().get());
            AclFailure.requireFlag("bind-name", binding.name().get());
        }
        rule.put("ID", fullId);
        rule.put("AuthMethod", current.get("AuthMethod"));
        binding.applyTo(rule);
        bind(rule);
        output.print(
                agent,
                agent.write(BindingRuleId.target(fullId), rule, "Error updating binding rule \"" + fullId + "\""),
                new BindingRuleView());
    }

    /**
     * Sets the bind type and variables. The default of {@code -bind-type} applies only if the rule has no type, so that
     * an update cannot silently turn a role binding into a service binding.
     */
    private void bind(Map<String, @Nullable Object> rule) {
        String type = binding.type().get();
        if ((binding.type().isGiven() && !type.isEmpty())
                || Fields.text(rule, "BindType").isEmpty()) {
            rule.put("BindType", type);
        }
        if (!Fields.text(rule, "BindType").equals(BindingFlags.TEMPLATED)) {
            rule.remove("BindVars");
        } else if (binding.hasVariables()) {
            rule.put("BindVars", binding.variables());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor acl binding-rule update -id ID [options]

              Updates a binding rule. Fields that you omit keep their values, unless you
              pass -no-merge, which clears them.

                  $ praetor acl binding-rule update -id=43cb72df \\
                        -selector='serviceaccount.namespace==production'\
            """);
    }
}
