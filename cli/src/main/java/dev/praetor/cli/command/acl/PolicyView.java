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
    public JsonLayout form() {
        return START.with("", "Rules").and(END);
    }

    @Override
    public JsonLayout formInList() {
        return START.and(END);
    }

    @Override
    public void text(StringBuilder out, Map<String, @Nullable Object> policy, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 14);
        lines.line("ID", Fields.text(policy, "ID")).line("Name", Fields.text(policy, "Name"));
        rest(lines, policy, meta);
        out.append("Rules:\n").append(Fields.text(policy, "Rules"));
    }

    @Override
    public void textInList(StringBuilder out, Map<String, @Nullable Object> policy, boolean meta) {
        out.append(Fields.text(policy, "Name")).append(":\n");
        LabelledLines lines = new LabelledLines(out, "   ", 14);
        lines.line("ID", Fields.text(policy, "ID"));
        rest(lines, policy, meta);
    }

    private static void rest(LabelledLines lines, Map<String, @Nullable Object> policy, boolean meta) {
        lines.line("Description", Fields.text(policy, "Description"));
        lines.line("Datacenters", Fields.strings(policy, "Datacenters"));
        if (meta) {
            Metadata.withHash(lines, policy);
        }
    }
}
