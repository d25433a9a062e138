package dev.praetor.cli.command.acl.method;

import dev.praetor.cli.command.acl.AclView;
import dev.praetor.cli.command.acl.Metadata;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats auth methods. Lists omit the configuration. */
public final class AuthMethodView implements AclView {

    private static final JsonLayout START = JsonLayout.ofStrings()
            .optional("MaxTokenTTL")
            .with("", "Name", "Type")
            .optional("DisplayName", "Description", "TokenLocality");
    private static final JsonLayout END = JsonLayout.ofStrings().with(0, "CreateIndex", "ModifyIndex");

    @Override
    public JsonLayout jsonLayout() {
        return START.with(null, "Config").and(END);
    }

    @Override
    public JsonLayout listJsonLayout() {
        return START.and(END);
    }

    @Override
    public void appendPretty(StringBuilder out, Map<String, @Nullable Object> method, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 15);
        lines.line("Name", Fields.text(method, "Name"));
        appendDetails(lines, method);
        lines.lineIfAny("MaxTokenTTL", Fields.text(method, "MaxTokenTTL"));
        lines.lineIfAny("TokenLocality", Fields.text(method, "TokenLocality"));
        if (meta) {
            Metadata.appendIndexes(lines, method);
        }
        byte[] config = IndentedJson.write(method.get("Config"), "  ");
        out.append("Config:\n").append(new String(config, StandardCharsets.UTF_8));
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> method, boolean meta) {
        out.append(Fields.text(method, "Name")).append(":\n");
        LabelledLines lines = new LabelledLines(out, "   ", 14);
        appendDetails(lines, method);
        if (meta) {
            Metadata.appendIndexes(lines, method);
        }
    }

    private static void appendDetails(LabelledLines lines, Map<String, @Nullable Object> method) {
        lines.line("Type", Fields.text(method, "Type"));
        lines.lineIfAny("DisplayName", Fields.text(method, "DisplayName"));
        lines.line("Description", Fields.text(method, "Description"));
    }
}
