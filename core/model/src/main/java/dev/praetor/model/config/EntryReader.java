package dev.praetor.model.config;

import dev.praetor.base.go.GoErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.LooseReader;
import dev.praetor.model.wire.LooseValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads user-written config entries, in JSON or HCL (http-api.md row 136). */
public final class EntryReader {

    /** Server-set fields, accepted so that a response can be written back unchanged. */
    private static final Set<String> INDEXES = Set.of("CreateIndex", "ModifyIndex", "Hash");

    /** Fields of Consul Enterprise. Current clients send some of them with every entry, as null. */
    private static final Set<String> ENTERPRISE_FIELDS =
            Set.of("ExtAuthz", "ExtProc", "Credential", "CredentialInjection");

    private static final Set<String> ENTERPRISE_KINDS = Set.of("rate-limit", "inference-gateway");

    private EntryReader() {}

    /**
     * Converts a tree of strings, numbers, booleans, lists and maps to an entry.
     *
     * @throws JsonException with Consul's message if it is not a valid entry or has unknown fields
     */
    public static ConfigEntry read(@Nullable Object value) {
        if (value != null && !(value instanceof Map<?, ?>)) {
            throw new JsonException(
                    "'' expected a map, got '" + (value instanceof List<?> ? "slice" : kind(value)) + "'");
        }
        Map<?, ?> fields = value == null ? Map.of() : (Map<?, ?>) value;
        Object name = fields.containsKey("Kind") ? fields.get("Kind") : fields.get("kind");
        if (!fields.containsKey("Kind") && !fields.containsKey("kind")) {
            throw new JsonException("Payload does not contain a kind/Kind key at the top level");
        }
        if (!(name instanceof String text)) {
            throw new JsonException("Kind value in payload is not a string");
        }
        EntryKind kind = EntryKind.of(text);
        if (kind == null) {
            throw new JsonException("invalid config entry kind: " + text
                    + (ENTERPRISE_KINDS.contains(text) ? ", which requires Consul Enterprise" : ""));
        }
        LooseValue<ConfigEntry> result = LooseReader.read(fields, kind.codec(), ENTERPRISE_FIELDS);
        requireKnown(result.unknownKeys());
        return result.value();
    }

    /**
     * Returns an entry with only its kind and name set. The name is ignored for unnamed singleton kinds.
     *
     * @throws JsonException if the kind is unknown
     */
    public static ConfigEntry named(String kind, String name) {
        return read(kind.equals(MeshConfigEntry.KIND) ? Map.of("Kind", kind) : Map.of("Kind", kind, "Name", name));
    }

    private static String kind(Object value) {
        return value instanceof Number ? "float64" : value instanceof Boolean ? "bool" : "string";
    }

    private static void requireKnown(List<String> unknownKeys) {
        List<String> errors = new ArrayList<>();
        for (String key : unknownKeys) {
            if (!INDEXES.contains(key)) {
                errors.add("invalid config key " + GoQuote.quote(key) + reason(key));
            }
        }
        if (!errors.isEmpty()) {
            throw new JsonException(GoErrors.format(errors));
        }
    }

    private static String reason(String key) {
        if (key.toLowerCase(Locale.ROOT).endsWith("namespace")) {
            return ", namespaces are a consul enterprise feature";
        }
        String field = key.substring(key.lastIndexOf('.') + 1).replace("_", "");
        if (ENTERPRISE_FIELDS.stream().anyMatch(field::equalsIgnoreCase)) {
            return ", which requires Consul Enterprise";
        }
        return key.contains(".JWT.") ? ", api-gateway jwt validation is a consul enterprise feature" : "";
    }
}
