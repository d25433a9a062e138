package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats roles. */
public final class RoleView implements AclView {

    @Override
    public JsonLayout jsonLayout() {
        return JsonLayout.ofStrings("ID", "Name", "Description")
                .and(Grants.ROLE_LAYOUT)
                .with(null, "Hash")
                .with(0, "CreateIndex", "ModifyIndex");
    }

    @Override
    public void appendPretty(StringBuilder out, Map<String, @Nullable Object> role, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 14);
        lines.line("ID", Fields.text(role, "ID")).line("Name", Fields.text(role, "Name"));
        appendDetails(lines, role, meta);
        Grants.append(out, role, "");
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> role, boolean meta) {
        out.append(Fields.text(role, "Name")).append(":\n");
        LabelledLines lines = new LabelledLines(out, "   ", 14);
        lines.line("ID", Fields.text(role, "ID"));
        appendDetails(lines, role, meta);
        Grants.append(out, role, "   ");
    }

    private static void appendDetails(LabelledLines lines, Map<String, @Nullable Object> role, boolean meta) {
        lines.line("Description", Fields.text(role, "Description"));
        if (meta) {
            Metadata.appendHashAndIndexes(lines, role);
        }
    }
}
