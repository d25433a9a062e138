package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AuditKeys;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.base.hcl.HclBlocks;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.wire.EnterpriseKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Validates one source against the key table and normalizes it: current key names, {@code Long} for integers,
 * {@code Double} for other numbers, and no nulls. Collects all errors, with the messages from config.md section 1. Not
 * thread-safe.
 */
final class SourceDecoder {

    /** Blocks that HCL files may repeat, and the list that each then maps to. */
    private static final Map<String, String> PLURALS = Map.of("service", "services", "check", "checks");

    private final KeyTable table;
    private final List<String> wrongTypes = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();
    private final List<String> advice = new ArrayList<>();

    SourceDecoder(KeyTable table) {
        this.table = table;
    }

    /**
     * Decodes a source.
     *
     * @param source its name, for error messages
     * @param tree the parsed JSON or HCL; {@code null} if empty
     */
    static Map<String, Object> decode(KeyTable table, String source, @Nullable Object tree) throws ConfigException {
        if (tree == null) {
            return new LinkedHashMap<>();
        }
        if (!(tree instanceof Map<?, ?> fields)) {
            throw new ConfigException("failed to parse " + source + ": json: cannot unmarshal "
                    + (tree instanceof List<?> ? "array" : jsonKind(tree))
                    + " into Go value of type map[string]interface {}");
        }
        SourceDecoder decoder = new SourceDecoder(table);
        Map<String, Object> decoded = decoder.object(fields, "root", "");
        String entry = entryAdvice(source, fields);
        if (entry != null) {
            decoder.advice.clear();
            decoder.advice.add(entry);
        }
        if (!decoder.wrongTypes.isEmpty()) {
            StringBuilder text = new StringBuilder(
                    "failed to parse " + source + ": " + decoder.wrongTypes.size() + " error(s) decoding:\n\n");
            decoder.wrongTypes.stream()
                    .sorted()
                    .forEach(each -> text.append("* ").append(each).append('\n'));
            throw new ConfigException(text.substring(0, text.length() - 1), String.join("\n", decoder.advice));
        }
        if (!decoder.unknown.isEmpty()) {
            throw new ConfigException(
                    "failed to parse " + source + ": " + Errors.list(decoder.unknown),
                    String.join("\n", decoder.advice));
        }
        return decoded;
    }

    /** The advice for a config entry given as agent configuration; {@code null} for any other source. */
    private static @Nullable String entryAdvice(String source, Map<?, ?> fields) {
        Object kind = fields.containsKey("Kind") ? fields.get("Kind") : fields.get("kind");
        return kind instanceof String name && EntryKind.of(name) != null
                ? source + " is a " + name
                        + " config entry, not agent configuration: apply it with \"praetor config write\""
                : null;
    }

    private static String jsonKind(Object value) {
        return value instanceof String ? "string" : value instanceof Boolean ? "bool" : "number";
    }

    private Map<String, Object> object(Map<?, ?> fields, String section, String path) {
        Map<String, Object> out = new LinkedHashMap<>();
        Map<String, @Nullable Object> repeated = new LinkedHashMap<>();
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            String name = String.valueOf(field.getKey());
            KeyTable.Entry key = table.find(section, name);
            if (key == null) {
                unknown(section, path, name);
                continue;
            }
            Object raw = field.getValue();
            if (raw == null) {
                continue;
            }
            String plural = PLURALS.get(key.name());
            if (plural != null && raw instanceof HclBlocks blocks && blocks.size() > 1) {
                repeated.put(
                        plural,
                        value(
                                new KeyTable.Entry(key.name(), Kind.OBJECTS, key.section()),
                                raw,
                                childPath(path, key.name())));
                continue;
            }
            Object value = value(key, raw, childPath(path, key.name()));
            if (value != null) {
                out.put(key.name(), value);
            }
        }
        repeated.forEach((plural, blocks) -> {
            if (blocks instanceof List<?> list) {
                List<Object> all = new ArrayList<>(out.get(plural) instanceof List<?> existing ? existing : List.of());
                all.addAll(list);
                out.put(plural, all);
            }
        });
        return out;
    }

    private void unknown(String section, String path, String name) {
        String keyPath = childPath(path, name);
        unknown.add("invalid config key " + keyPath);
        String enterprise = EnterpriseKeys.reason(name);
        String suggestion = KeyAdvice.suggestion(section, name, table.names(section));
        if (enterprise != null) {
            advice.add(keyPath + ": " + enterprise);
        } else if (suggestion != null) {
            advice.add(keyPath + ": use " + suggestion);
        }
    }

    /** Errors use a key's current name. Only unknown keys appear as written. */
    private static String childPath(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private @Nullable Object value(KeyTable.Entry key, Object raw, String path) {
        return switch (key.kind()) {
            case ANY ->
                freeForm(
                        raw,
                        path,
                        path.equalsIgnoreCase("snapshot_agent") ? SnapshotAgentSource::normalize : FreeFormValues::map);
            case BOOL -> scalar(raw) instanceof Boolean flag ? flag : typeError(path, "bool", scalar(raw));
            case STRING, DURATION -> string(unwrap(raw), path);
            case INT -> integer(scalar(raw), path);
            case UINT -> unsigned(scalar(raw), path);
            case FLOAT -> decimal(scalar(raw), path);
            case STRINGS -> list(raw, path, "", this::string);
            case INTS -> list(raw, path, 0L, this::integer);
            case MAP -> map(raw, path, "", this::string);
            case LISTS -> map(raw, path, List.of(), (item, at) -> list(item, at, "", this::string));
            case ANYTHINGS -> list(raw, path, null, (item, at) -> freeForm(item, at, FreeFormValues::map));
            case ENTRIES -> list(raw, path, null, (item, at) -> freeForm(item, at, fields -> fields));
            case OBJECT -> nested(key, raw, path);
            case OBJECTS -> list(raw, path, null, (item, at) -> nested(key, item, at));
            case OBJECT_MAP -> objectMap(key, raw, path);
        };
    }

    /** Unwraps a single-element list where no list is expected. */
    private static Object unwrap(Object raw) {
        Object only = raw instanceof List<?> list && list.size() == 1 ? list.getFirst() : raw;
        return only == null ? raw : only;
    }

    /** A scalar may be wrapped in two single-element lists. */
    private static Object scalar(Object raw) {
        return unwrap(unwrap(raw));
    }

    private @Nullable Object nested(KeyTable.Entry key, Object raw, String path) {
        if (unwrap(raw) instanceof Map<?, ?> fields) {
            return object(fields, key.section(), path);
        }
        String plural = PLURALS.get(key.name());
        if (plural != null && raw instanceof List<?>) {
            advice.add(path + ": use " + plural + " for a list");
        }
        return notMap(path, unwrap(raw));
    }

    private @Nullable Object notMap(String path, Object raw) {
        wrongTypes.add("'" + path + "' expected a map, got '" + FreeFormValues.kind(raw) + "'");
        return null;
    }

    private @Nullable Object objectMap(KeyTable.Entry key, Object raw, String path) {
        // Consul rejects repeated labeled blocks, but they are the natural way to write several audit sinks.
        if (path.equals(AuditKeys.SINKS.name()) && raw instanceof List<?> blocks && blocks.size() > 1) {
            Map<String, Object> merged = Map.of();
            for (Object block : blocks) {
                merged = Merge.of(merged, Settings.mapOf(block == null ? null : objectMap(key, block, path)));
            }
            return merged;
        }
        return map(raw, path, null, (item, at) -> nested(key, item, at));
    }

    private @Nullable Object string(Object raw, String path) {
        Object only = unwrap(raw);
        return only instanceof String text ? text : typeError(path, "string", only);
    }

    private @Nullable Object integer(Object raw, String path) {
        Number number = FreeFormValues.number(raw);
        return number == null ? typeError(path, "int", raw) : (Object) number.longValue();
    }

    private @Nullable Object decimal(Object raw, String path) {
        Number number = FreeFormValues.number(raw);
        return number == null ? typeError(path, "float64", raw) : (Object) number.doubleValue();
    }

    private @Nullable Object unsigned(Object raw, String path) {
        Number number = FreeFormValues.number(raw);
        if (number == null) {
            return typeError(path, "uint64", raw);
        }
        if (number.doubleValue() < 0) {
            String formatted =
                    number instanceof Long ? number.toString() : String.format(Locale.ROOT, "%f", number.doubleValue());
            wrongTypes.add("cannot parse '" + path + "', " + formatted + " overflows uint");
            return null;
        }
        return number.longValue();
    }

    /** Decodes a free-form object. */
    private @Nullable Object freeForm(Object raw, String path, UnaryOperator<Map<?, ?>> convert) {
        return unwrap(raw) instanceof Map<?, ?> fields ? convert.apply(fields) : notMap(path, unwrap(raw));
    }

    /** Decodes one element of a list or map. Returns {@code null} after recording an error. */
    private interface Element {
        @Nullable
        Object decode(Object raw, String path);
    }

    /** @param ifNull replaces a null element; {@code null} drops it */
    private @Nullable Object list(Object raw, String path, @Nullable Object ifNull, Element element) {
        if (!(raw instanceof List<?> items)) {
            wrongTypes.add("'" + path + "': source data must be an array or slice, got " + FreeFormValues.kind(raw));
            return null;
        }
        List<Object> out = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            Object item = items.get(i);
            Object decoded = item == null ? ifNull : element.decode(item, path + "[" + i + "]");
            if (decoded != null) {
                out.add(decoded);
            }
        }
        return out;
    }

    /** @param ifNull replaces a null value; {@code null} drops its entry */
    private @Nullable Object map(Object raw, String path, @Nullable Object ifNull, Element element) {
        if (!(unwrap(raw) instanceof Map<?, ?> fields)) {
            return notMap(path, unwrap(raw));
        }
        Map<String, Object> out = new LinkedHashMap<>();
        fields.forEach((name, content) -> {
            Object decoded = content == null ? ifNull : element.decode(content, path + "[" + name + "]");
            if (decoded != null) {
                out.put(String.valueOf(name), decoded);
            }
        });
        return out;
    }

    private @Nullable Object typeError(String path, String expected, Object raw) {
        // A database URL may contain a password.
        String value = path.endsWith(".postgresql") ? "hidden" : FreeFormValues.format(raw);
        wrongTypes.add("'" + path + "' expected type '" + expected + "', got unconvertible type '"
                + FreeFormValues.type(raw) + "', value: '" + value + "'");
        return null;
    }
}
