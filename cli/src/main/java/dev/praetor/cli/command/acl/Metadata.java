package dev.praetor.cli.command.acl;

import dev.praetor.base.go.GoBase64;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.LabelledLines;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The lines that {@code -meta} adds to an object. */
public final class Metadata {

    private Metadata() {}

    /** Appends the hash, followed by the indexes. */
    public static void appendHashAndIndexes(LabelledLines lines, Map<String, @Nullable Object> object) {
        byte[] hash = GoBase64.decode(Fields.text(object, "Hash")).bytes();
        lines.line("Hash", HexFormat.of().formatHex(hash));
        appendIndexes(lines, object);
    }

    public static void appendIndexes(LabelledLines lines, Map<String, @Nullable Object> object) {
        lines.line("Create Index", Fields.number(object, "CreateIndex"));
        lines.line("Modify Index", Fields.number(object, "ModifyIndex"));
    }
}
