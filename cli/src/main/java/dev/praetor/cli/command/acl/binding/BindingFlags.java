package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags for a binding rule's selector and grant. */
final class BindingFlags {

    static final String TEMPLATED = "templated-policy";

    private final Setting<String> description;
    private final Setting<String> selector;
    private final Setting<String> type;
    private final Setting<String> name;
    private final Setting<Map<String, String>> variables;

    BindingFlags(FlagSet flags) {
        description = flags.string("description", "", "Description of the binding rule.");
        selector = flags.string(
                "selector",
                "",
                "Expression over the verified identity attributes. The rule applies to logins that match it.");
        type = flags.string("bind-type", "service", "Type of grant: service, node, role, policy or templated-policy.");
        name = flags.string(
                "bind-name",
                "",
                "Name of the identity, role or policy to grant. Supports ${var} interpolation. Required for a"
                        + " new rule.");
        variables = flags.assignments(
                "bind-vars",
                "Variable for -bind-type=templated-policy, as NAME=VALUE. Supports ${var} interpolation. May "
                        + "be repeated.");
    }

    Setting<String> type() {
        return type;
    }

    Setting<String> name() {
        return name;
    }

    boolean hasVariables() {
        return !variables.get().isEmpty();
    }

    /**
     * Copies the description, bind name and selector into a rule, if they are set. An explicitly empty selector is
     * copied too; it matches every login.
     */
    void applyTo(Map<String, @Nullable Object> rule) {
        Fields.putIfSet(rule, "Description", description.get());
        Fields.putIfSet(rule, "BindName", name.get());
        if (selector.isGiven()) {
            rule.put("Selector", selector.get());
        }
    }

    /** Returns the templated policy variables, or null if there are none. Only {@code name} is recognized. */
    @Nullable
    Map<String, String> variables() {
        if (!hasVariables()) {
            return null;
        }
        String name = "";
        for (Map.Entry<String, String> variable : variables.get().entrySet()) {
            if (variable.getKey().toLowerCase(Locale.ROOT).equals("name")) {
                name = variable.getValue();
            }
        }
        return Map.of("Name", name);
    }
}
