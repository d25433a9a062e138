package dev.praetor.cli.command.acl;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.GoTimeText;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.time.ZoneId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats tokens, including their secrets. */
public final class TokenView implements AclView {

    private static final String NO_TIME = "0001-01-01T00:00:00Z";

    static final JsonLayout FORM = JsonLayout.ofStrings()
            .with(0, "CreateIndex", "ModifyIndex")
            .with("", "AccessorID", "SecretID", "Description")
            .and(Grants.OF_TOKEN)
            .with(false, "Local")
            .optional("AuthMethod", "ExpirationTTL", "ExpirationTime")
            .with(NO_TIME, "CreateTime")
            .optional("Hash");

    @Override
    public JsonLayout form() {
        return FORM;
    }

    @Override
    public void text(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        head(out, token, meta);
        Grants.text(out, token, "");
    }

    @Override
    public void textInList(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        out.append(out.isEmpty() ? "" : "\n");
        text(out, token, meta);
    }

    /** Appends the token's own fields, without its grants. */
    static void head(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 18);
        lines.line("AccessorID", Fields.text(token, "AccessorID"));
        lines.line("SecretID", Fields.text(token, "SecretID"));
        lines.line("Description", Fields.text(token, "Description"));
        lines.line("Local", String.valueOf(Boolean.TRUE.equals(token.get("Local"))));
        String method = Fields.text(token, "AuthMethod");
        lines.lineIfAny("Auth Method", method.isEmpty() ? "" : method + " (Namespace: )");
        lines.line("Create Time", time(token, "CreateTime"));
        lines.lineIfAny("Expiration Time", time(token, "ExpirationTime"));
        if (meta) {
            Metadata.withHash(lines, token);
        }
    }

    private static String time(Map<String, @Nullable Object> token, String field) {
        return GoTimeText.of(Fields.text(token, field), ZoneId.systemDefault());
    }
}
