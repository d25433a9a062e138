package dev.praetor.cli.command.history;

import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.LineDiff;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.history.Author;
import dev.praetor.model.maintenance.MaintenanceChecks;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A history record and its text forms. Names and descriptions are quoted, so they cannot imitate another line or
 * column.
 */
public record Change(Map<String, @Nullable Object> fields) {

    /** Returns one line with the index, time, operation, object and author, and the reason for a drain. */
    public String summary() {
        return String.format(
                "%s  %s  %-6s  %s%s  %s%s",
                Fields.number(fields, "Index"),
                text("Time"),
                operation(),
                subject(),
                isTrial() ? trialResult() : statusChange(),
                author(),
                reason().isEmpty() ? "" : ": " + GoQuote.quote(reason()));
    }

    /** Whether the record is about the maintenance mode of a node or instance. */
    public boolean isMaintenance() {
        return text("Kind").equals("check") && HealthCheck.isMaintenance(text("ID"));
    }

    /** Whether the change started maintenance mode. */
    public boolean isDrain() {
        return isMaintenance() && text("Op").equals("create");
    }

    /** Returns the reason for a drain, or an empty string. It is shortened, because agents accept any length. */
    public String reason() {
        return isDrain() ? Excerpt.of(MaintenanceChecks.reasonIn(Fields.text(object("After"), "Notes"))) : "";
    }

    /** Returns the author's name, or else the token's accessor ID. Empty if there was no token. */
    public String authorName() {
        String description = Fields.text(object("Author"), "Description");
        if (!description.isEmpty()) {
            return GoQuote.quote(description);
        }
        String accessor = Fields.text(object("Author"), "AccessorID");
        return accessor.isEmpty() ? "" : "token " + quote(accessor);
    }

    private String operation() {
        if (isTrial()) {
            return text("Op").equals("create") ? "start" : "end";
        }
        if (isMaintenance() && !text("Op").equals("update")) {
            return isDrain() ? "start" : "end";
        }
        return text("Op");
    }

    private String trialResult() {
        List<String> canaries = canaries();
        String others = canaries.size() > 1 || hasMore("Canaries") ? " and others" : "";
        String outcome = Fields.text(object("After"), "Outcome");
        return (canaries.isEmpty() ? "" : " (" + canaries.getFirst() + others + ")")
                + (outcome.isEmpty() ? "" : " " + outcome);
    }

    private List<String> canaries() {
        return trialList("Canaries").stream()
                .map(Fields::object)
                .map(canary -> quote(Fields.text(canary, "ServiceID")) + " on " + quote(Fields.text(canary, "Node")))
                .toList();
    }

    private List<?> trialList(String name) {
        return object("After").get(name) instanceof List<?> items ? items : List.of();
    }

    private boolean hasMore(String list) {
        return Boolean.TRUE.equals(object("After").get("More" + list));
    }

    private void printTrial(PrintStream out) {
        out.println("    candidate " + quote(text("ID")));
        trialList("Keys").forEach(key -> out.println("    key " + quote(String.valueOf(key))));
        if (hasMore("Keys")) {
            out.println("    (more keys, not recorded)");
        }
        canaries().forEach(canary -> out.println("    canary " + canary));
        if (hasMore("Canaries")) {
            out.println("    (more canaries, not recorded)");
        }
    }

    String json() {
        return new String(IndentedJson.compact(fields), StandardCharsets.UTF_8);
    }

    /** Prints how the object changed. */
    void printDiff(PrintStream out) {
        if (isTrial()) {
            printTrial(out);
        } else if ((isKey() || text("Kind").equals("config")) && isErased()) {
            out.println("    (values erased, or older than the token's permissions)");
        } else {
            printDiff("Before", "After", true, out);
        }
    }

    /** Prints the write that undoes this change. Without {@code withValues}, it only counts a key's lines. */
    void printUndo(boolean withValues, PrintStream out) {
        String action = switch (text("Op")) {
            case "create" -> "delete";
            case "delete" -> "create";
            default -> "update";
        };
        out.println(action + " " + subject());
        printDiff("After", "Before", withValues || !isKey(), out);
    }

    /**
     * Returns whether a rollback would change the object. It restores the value and flags of a key, but not its lock.
     */
    boolean needsUndo() {
        Map<String, @Nullable Object> before = object("Before");
        Map<String, @Nullable Object> after = object("After");
        return !isKey()
                || before.isEmpty()
                || after.isEmpty()
                || !Fields.text(before, "Value").equals(Fields.text(after, "Value"))
                || !Fields.number(before, "Flags").equals(Fields.number(after, "Flags"));
    }

    /** Returns the key if its old value had a TTL or its session has deleted it, and otherwise an empty string. A rollback skips it. */
    String expiredKey() {
        String cause = Fields.text(object("Author"), "Cause");
        boolean wasLocked = !Fields.text(object("Before"), "Session").isEmpty();
        boolean ended = cause.equals(Author.TTL.cause()) || (cause.equals(Author.SESSION) && wasLocked);
        boolean temporary = (ended && text("Op").equals("delete")) || (Fields.flag(fields, "HadTTL") && needsUndo());
        return isKey() && temporary ? text("Name") : "";
    }

    private boolean isErased() {
        return (fields.get("Before") == null && !text("Op").equals("create"))
                || (fields.get("After") == null && !text("Op").equals("delete"));
    }

    private void printDiff(String fromField, String toField, boolean withText, PrintStream out) {
        Map<String, @Nullable Object> from = object(fromField);
        Map<String, @Nullable Object> to = object(toField);
        if (isKey()) {
            printField("flags", Fields.number(from, "Flags"), Fields.number(to, "Flags"), out);
            printField("session", quote(Fields.text(from, "Session")), quote(Fields.text(to, "Session")), out);
        }
        List<String> shown = withText
                ? LineDiff.withContext(lines(from), lines(to))
                : List.of(LineDiff.counts(LineDiff.full(lines(from), lines(to))));
        shown.forEach(line -> out.println("    " + line));
    }

    private static void printField(String name, String from, String to, PrintStream out) {
        if (!from.equals(to)) {
            out.println("    " + name + ": " + from + " -> " + to);
        }
    }

    private List<String> lines(Map<String, @Nullable Object> object) {
        if (object.isEmpty()) {
            return List.of();
        }
        if (isKey()) {
            return valueLines(GoBase64.decode(Fields.text(object, "Value")).bytes());
        }
        Map<String, @Nullable Object> content = new LinkedHashMap<>(object);
        content.keySet().removeAll(List.of("CreateIndex", "ModifyIndex", "Hash"));
        return IndentedJson.text(content, "  ").lines().toList();
    }

    private static List<String> valueLines(byte[] value) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(value))
                    .toString();
            return List.of(text.split("\n", -1));
        } catch (CharacterCodingException binary) {
            CRC32 checksum = new CRC32();
            checksum.update(value);
            return List.of(String.format("(binary, %s bytes, CRC-32 %08x)", value.length, checksum.getValue()));
        }
    }

    private String subject() {
        if (isMaintenance()) {
            String instance = Fields.text(object(fields.get("After") == null ? "Before" : "After"), "ServiceID");
            return instance.isEmpty()
                    ? "maintenance of node " + quote(text("Node"))
                    : "maintenance of " + quote(text("Name")) + " (" + quote(instance) + " on " + quote(text("Node"))
                            + ")";
        }
        String kind = text("Kind");
        StringBuilder subject = new StringBuilder(kind);
        if (!text("Name").isEmpty()) {
            subject.append(' ').append(quote(text("Name")));
        }
        if (kind.equals("service") || kind.equals("check")) {
            subject.append(" (" + quote(text("ID")) + " on " + quote(text("Node")) + ")");
        }
        return subject.toString();
    }

    private String statusChange() {
        String before = Fields.text(object("Before"), "Status");
        String after = Fields.text(object("After"), "Status");
        if (after.isEmpty() || after.equals(before) || isDrain()) {
            return "";
        }
        return " " + (before.isEmpty() ? "" : quote(before) + " -> ") + quote(after);
    }

    private String author() {
        Map<String, @Nullable Object> author = object("Author");
        List<String> parts = new ArrayList<>();
        String cause = Fields.text(author, "Cause");
        if (isDrain() && cause.equals(Author.REQUEST)) {
            parts.add("drained");
        } else {
            parts.add(cause.isEmpty() ? "unknown author" : cause);
        }
        String accessor = Fields.text(author, "AccessorID");
        if (!accessor.isEmpty()) {
            // An agent writes results with the token that registered the check, whose owner did nothing.
            boolean isResult = cause.equals(Author.PROBE.cause()) || cause.equals(Author.CHECK_TTL.cause());
            parts.add((isResult ? "reported with token " : "by token ") + quote(accessor));
        }
        String description = Fields.text(author, "Description");
        if (!description.isEmpty()) {
            parts.add(GoQuote.quote(description));
        }
        String address = Fields.text(author, "Address");
        if (!address.isEmpty()) {
            parts.add("from " + quote(address));
        }
        String node = Fields.text(author, "Node");
        if (!node.isEmpty()) {
            parts.add("via " + quote(node));
        }
        String message = Fields.text(author, "Message");
        if (!message.isEmpty()) {
            parts.add("message " + GoQuote.quote(message));
        }
        return String.join(" ", parts);
    }

    /** Quotes a name unless it is a single printable word. */
    static String quote(String name) {
        String quoted = GoQuote.quote(name);
        return name.isEmpty() || name.contains(" ") || quoted.length() != name.length() + 2 ? quoted : name;
    }

    private boolean isTrial() {
        return text("Kind").equals("trial");
    }

    private boolean isKey() {
        return text("Kind").equals("key");
    }

    private String text(String name) {
        return Fields.text(fields, name);
    }

    private Map<String, @Nullable Object> object(String name) {
        return Fields.object(fields.get(name));
    }
}
