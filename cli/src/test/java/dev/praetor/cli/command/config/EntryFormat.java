package dev.praetor.cli.command.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The formats in which users write config entries. */
enum EntryFormat {
    JSON(false, false),
    JSON_SNAKE_CASE(false, true),
    HCL(true, false),
    HCL_SNAKE_CASE(true, true);

    /** Fields with user-defined keys, which are never renamed. */
    private static final Set<String> MAPS = Set.of("Meta", "Subsets", "Failover", "Add", "Set");

    private static final Set<String> FREE_FORM = Set.of("Config", "Arguments");

    private final boolean hcl;
    private final boolean snakeCase;

    EntryFormat(boolean hcl, boolean snakeCase) {
        this.hcl = hcl;
        this.snakeCase = snakeCase;
    }

    boolean isHcl() {
        return hcl;
    }

    /** Renders an entry. HCL with snake_case keys uses blocks for objects; HCL with CamelCase keys uses assignments. */
    String write(Map<String, Object> entry) {
        Object tree = snakeCase ? toSnakeCase(entry, false) : entry;
        return hcl ? members((Map<?, ?>) tree) : new String(IndentedJson.write(tree, "  "), UTF_8);
    }

    /** An agent configuration with the entries in {@code config_entries.bootstrap}. */
    String bootstrap(List<Map<String, Object>> entries) {
        return hcl
                ? entries.stream()
                        .map(entry -> "{\n" + write(entry) + "}")
                        .collect(Collectors.joining(",\n", "config_entries {\nbootstrap = [", "]\n}\n"))
                : entries.stream()
                        .map(this::write)
                        .collect(Collectors.joining(",", "{\"config_entries\": {\"bootstrap\": [", "]}}"));
    }

    private static Object toSnakeCase(Object value, boolean keepKeys) {
        if (value instanceof List<?> list) {
            return list.stream().map(each -> toSnakeCase(each, false)).toList();
        }
        if (!(value instanceof Map<?, ?> members)) {
            return value;
        }
        Map<String, Object> out = new LinkedHashMap<>();
        Fields.object(members)
                .forEach((key, member) -> out.put(
                        keepKeys
                                ? key
                                : key.replaceAll("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_")
                                        .toLowerCase(Locale.ROOT),
                        FREE_FORM.contains(key) ? member : toSnakeCase(member, MAPS.contains(key))));
        return out;
    }

    private String members(Map<?, ?> members) {
        StringBuilder text = new StringBuilder();
        Fields.object(members)
                .forEach((key, value) -> text.append(key.matches("\\w+") ? key : GoQuote.quote(key))
                        .append(snakeCase && value instanceof Map<?, ?> ? " " : " = ")
                        .append(value(value))
                        .append('\n'));
        return text.toString();
    }

    private String value(Object value) {
        return switch (value) {
            case Map<?, ?> members -> "{\n" + members(members) + "}";
            case List<?> list -> list.stream().map(this::value).collect(Collectors.joining(", ", "[", "]"));
            case String text -> GoQuote.quote(text);
            default -> value.toString();
        };
    }
}
