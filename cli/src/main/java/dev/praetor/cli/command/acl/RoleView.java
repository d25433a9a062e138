package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats roles. */
public final class RoleView implements AclView {

    @Override
    public JsonLayout form() {
        return JsonLayout.ofStrings("ID", "Name", "Description")
                .and(Grants.OF_ROLE)
                .with(null, "Hash")
                .with(0, "CreateIndex", "ModifyIndex");
    }

    @Override
    public void text(StringBuilder out, Map<String, @Nullable Object> role, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 14);
        lines.line("ID", Fields.text(role, "ID")).line("Name", Fields.text(role, "Name"));
        rest(lines, role, meta);
        Grants.text(out, role, "");
    }

    @Override
    public void textInList(StringBuilder out, Map<String, @Nullable Object> role, boolean meta) {
        out.append(Fields.text(role, "Name")).append(":\n");
        LabelledLines lines = new LabelledLines(out, "   ", 14);
        lines.line("ID", Fields.text(role, "ID"));
        rest(lines, role, meta);
        Grants.text(out, role, "   ");
    }

    private static void rest(LabelledLines lines, Map<String, @Nullable Object> role, boolean meta) {
        lines.line("Description", Fields.text(role, "Description"));
        if (meta) {
            Metadata.withHash(lines, role);
        }
    }
}
