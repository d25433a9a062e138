package dev.praetor.cli.command.acl.binding;

import dev.praetor.cli.command.acl.AclView;
import dev.praetor.cli.command.acl.Metadata;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats binding rules. */
final class BindingRuleView implements AclView {

    private static final JsonLayout VARIABLES = JsonLayout.ofStrings("Name");
    private static final JsonLayout LAYOUT = JsonLayout.ofStrings(
                    "ID", "Description", "AuthMethod", "Selector", "BindType", "BindName")
            .optional("BindVars", VARIABLES)
            .with(0, "CreateIndex", "ModifyIndex");

    @Override
    public JsonLayout jsonLayout() {
        return LAYOUT;
    }

    @Override
    public void appendPretty(StringBuilder out, Map<String, @Nullable Object> rule, boolean meta) {
        new LabelledLines(out, "", 14).line("ID", Fields.text(rule, "ID"));
        appendDetails(out, rule, "", "     ", meta);
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> rule, boolean meta) {
        out.append(Fields.text(rule, "ID")).append(":\n");
        appendDetails(out, rule, "   ", "      ", meta);
    }

    private static void appendDetails(
            StringBuilder out,
            Map<String, @Nullable Object> rule,
            String indentation,
            String variableIndentation,
            boolean meta) {
        LabelledLines lines = new LabelledLines(out, indentation, 14);
        lines.line("AuthMethod", Fields.text(rule, "AuthMethod"));
        lines.line("Description", Fields.text(rule, "Description"));
        lines.line("BindType", Fields.text(rule, "BindType"));
        lines.line("BindName", Fields.text(rule, "BindName"));
        Map<String, @Nullable Object> variables = Fields.object(rule.get("BindVars"));
        if (!variables.isEmpty()) {
            lines.line("BindVars", "");
            String name = Fields.text(VARIABLES.of(variables), "Name");
            out.append(variableIndentation).append("- Name: ").append(name).append('\n');
        }
        lines.line("Selector", Fields.text(rule, "Selector"));
        if (meta) {
            Metadata.appendIndexes(lines, rule);
        }
    }
}
