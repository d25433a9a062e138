package dev.praetor.cli.command.acl;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.GoTimeText;
import dev.praetor.cli.format.JsonLayout;
import dev.praetor.cli.format.LabelledLines;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats tokens, including their secrets. */
public final class TokenView implements AclView {

    private static final String ZERO_TIME = "0001-01-01T00:00:00Z";

    static final JsonLayout LAYOUT = JsonLayout.ofStrings()
            .with(0, "CreateIndex", "ModifyIndex")
            .with("", "AccessorID", "SecretID", "Description")
            .and(Grants.TOKEN_LAYOUT)
            .with(false, "Local")
            .optional("AuthMethod", "Identity", "IdentityName", "ExpirationTTL", "ExpirationTime")
            .with(ZERO_TIME, "CreateTime")
            .optional("Hash");

    @Override
    public JsonLayout jsonLayout() {
        return LAYOUT;
    }

    @Override
    public void appendPretty(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        appendHeader(out, token, meta);
        Grants.append(out, token, "");
    }

    @Override
    public void appendPrettyListItem(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        out.append(out.isEmpty() ? "" : "\n");
        appendPretty(out, token, meta);
    }

    /** Appends the token's own fields, without its grants. */
    static void appendHeader(StringBuilder out, Map<String, @Nullable Object> token, boolean meta) {
        LabelledLines lines = new LabelledLines(out, "", 18);
        lines.line("AccessorID", Fields.text(token, "AccessorID"));
        lines.line("SecretID", Fields.text(token, "SecretID"));
        lines.line("Description", Fields.text(token, "Description"));
        lines.line("Local", String.valueOf(Fields.flag(token, "Local")));
        String method = Fields.text(token, "AuthMethod");
        lines.lineIfAny("Auth Method", method.isEmpty() ? "" : method + " (Namespace: )");
        lines.lineIfAny("Identity", printable(token, "Identity"));
        lines.lineIfAny("Identity Name", printable(token, "IdentityName"));
        lines.line("Create Time", time(token, "CreateTime"));
        lines.lineIfAny("Expiration Time", time(token, "ExpirationTime"));
        if (meta) {
            Metadata.appendHashAndIndexes(lines, token);
        }
    }

    /** Claims come from outside the cluster, and must not add lines to the output. */
    private static String printable(Map<String, @Nullable Object> token, String field) {
        String text = Fields.text(token, field);
        return text.codePoints().anyMatch(Character::isISOControl) ? GoQuote.quote(text) : text;
    }

    private static String time(Map<String, @Nullable Object> token, String field) {
        String time = Fields.text(token, field);
        // Loading the time zone database opens every jar.
        return GoTimeText.of(time, time.isEmpty() || time.endsWith("Z") ? ZoneOffset.UTC : ZoneId.systemDefault());
    }
}
