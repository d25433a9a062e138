package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats policies. Lists omit the rules. */
public final class PolicyView implements AclView {

    private static final JsonLayout START = JsonLayout.ofStrings("ID", "Name", "Description");
    private static final JsonLayout END =
            JsonLayout.ofStrings().with(null, "Datacenters", "Hash").with(0, "CreateIndex", "ModifyIndex");

    @Override
    public JsonLayout jsonLayout() {
        return START.with("", "Rules").and(END);
    }

    @Override
    public JsonLayout listJsonLayout() {
        return START.and(END);
    }

    @Override
    public void appendPretty(StringBuilder out, Map<String, @Nullable Object> policy, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 14);
        lines.line("ID", Fields.text(policy, "ID")).line("Name", Fields.text(policy, "Name"));
        appendDetails(lines, policy, meta);
        out.append("Rules:\n").append(Fields.text(policy, "Rules"));
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> policy, boolean meta) {
        out.append(Fields.text(policy, "Name")).append(":\n");
        LabelledLines lines = new LabelledLines(out, "   ", 14);
        lines.line("ID", Fields.text(policy, "ID"));
        appendDetails(lines, policy, meta);
    }

    private static void appendDetails(LabelledLines lines, Map<String, @Nullable Object> policy, boolean meta) {
        lines.line("Description", Fields.text(policy, "Description"));
        lines.line("Datacenters", Fields.strings(policy, "Datacenters"));
        if (meta) {
            Metadata.appendHashAndIndexes(lines, policy);
        }
    }
}
