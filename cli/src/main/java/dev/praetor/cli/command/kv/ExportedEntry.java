package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.format.JsonMismatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * One key in a KV export. Field names are matched case-insensitively.
 *
 * @param flags an unsigned 64-bit integer
 * @param value base64-encoded
 */
record ExportedEntry(String key, String flags, String value) {

    /**
     * Parses an export.
     *
     * @throws JsonSyntaxException with Go's message if the input is malformed
     * @throws ClientException if an entry seems to misspell {@code value}
     */
    static List<ExportedEntry> parse(byte[] data) throws ClientException {
        Object tree = JsonTree.parse(data);
        if (tree == null) {
            return List.of();
        }
        if (!(tree instanceof List<?> list)) {
            throw JsonMismatch.of(tree, "value of type []*impexp.Entry");
        }
        List<ExportedEntry> entries = new ArrayList<>();
        for (Object item : list) {
            if (!(item instanceof Map<?, ?> fields)) {
                throw JsonMismatch.of(item, "value of type impexp.Entry");
            }
            entries.add(entry(fields));
        }
        return List.copyOf(entries);
    }

    private static ExportedEntry entry(Map<?, ?> fields) throws ClientException {
        String key = "";
        String flags = "0";
        String value = null;
        String unknown = null;
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            Object content = field.getValue();
            switch (String.valueOf(field.getKey()).toLowerCase(Locale.ROOT)) {
                case "key" -> key = content == null ? key : text(content, "key");
                case "flags" -> flags = content == null ? flags : number(content);
                case "value" ->
                    value = content == null ? Objects.requireNonNullElse(value, "") : text(content, "value");
                default -> unknown = String.valueOf(field.getKey());
            }
        }
        if (value == null && unknown != null) {
            throw new ClientException("Error! The entry for key " + GoQuote.quote(key) + " has the unknown field "
                    + GoQuote.quote(unknown) + " and no \"value\", so it would empty the key. Nothing was imported");
        }
        return new ExportedEntry(key, flags, Objects.requireNonNullElse(value, ""));
    }

    private static String text(Object content, String field) {
        if (content instanceof String text) {
            return text;
        }
        throw JsonMismatch.of(content, "struct field Entry." + field + " of type string");
    }

    private static String number(Object content) {
        if (content instanceof JsonNumber number) {
            try {
                return Long.toUnsignedString(Long.parseUnsignedLong(number.text()));
            } catch (NumberFormatException e) {
                throw JsonMismatch.ofNumber(number, "struct field Entry.flags of type uint64");
            }
        }
        throw JsonMismatch.of(content, "struct field Entry.flags of type uint64");
    }
}
