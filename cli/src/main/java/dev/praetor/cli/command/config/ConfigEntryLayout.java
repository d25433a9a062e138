package dev.praetor.cli.command.config;

import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.format.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats a config entry as Consul's {@code config read} does: without the hash, and with the fields ordered as in
 * {@code entry-layouts.txt}. Immutable.
 */
final class ConfigEntryLayout {

    private static final Pattern FIELD = Pattern.compile("(\\w+)(\\?)?(?:=(\\w+))?(?::([\\w-]+))?");

    /**
     * A field of a layout.
     *
     * @param absent the JSON value to print if the field is missing, or null to omit it
     * @param layout the layout of nested objects, or null to leave them unchanged
     */
    private record Field(
            String name,
            boolean optional,
            @Nullable String absent,
            @Nullable String layout) {}

    private final Map<String, List<Field>> layouts = new HashMap<>();

    private ConfigEntryLayout() {
        resource()
                .replace("\n    ", " ")
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(line -> {
                    List<String> words = List.of(line.split(" "));
                    layouts.put(
                            words.getFirst(),
                            words.stream().skip(1).map(ConfigEntryLayout::field).toList());
                });
    }

    static Map<String, @Nullable Object> of(Map<String, @Nullable Object> entry) {
        Map<String, @Nullable Object> ordered =
                new ConfigEntryLayout().object(entry, String.valueOf(entry.get("Kind")));
        ordered.remove("Hash");
        return ordered;
    }

    private Map<String, @Nullable Object> object(Map<String, @Nullable Object> source, String layout) {
        Map<String, @Nullable Object> rest = new LinkedHashMap<>(source);
        Map<String, @Nullable Object> ordered = new LinkedHashMap<>();
        for (Field field : layouts.getOrDefault(layout, List.of())) {
            if (rest.containsKey(field.name())) {
                Object value = rest.remove(field.name());
                if (!field.optional() || !isEmpty(value)) {
                    ordered.put(field.name(), field.layout() == null ? value : nested(value, field.layout()));
                }
            } else if (field.absent() != null) {
                ordered.put(field.name(), JsonTree.parse(field.absent().getBytes(StandardCharsets.UTF_8)));
            }
        }
        ordered.putAll(rest);
        return ordered;
    }

    private static boolean isEmpty(@Nullable Object value) {
        return value == null || value.equals("") || value.equals(List.of());
    }

    private @Nullable Object nested(@Nullable Object value, String layout) {
        return switch (value) {
            case List<?> list -> list.stream().map(each -> nested(each, layout)).toList();
            case Map<?, ?> map -> object(Fields.object(map), layout);
            case null, default -> value;
        };
    }

    private static Field field(String word) {
        Matcher parts = FIELD.matcher(word);
        if (!parts.matches()) {
            throw new IllegalStateException("invalid field in entry-layouts.txt: " + word);
        }
        return new Field(parts.group(1), parts.group(2) != null, parts.group(3), parts.group(4));
    }

    private static String resource() {
        try (InputStream in = ConfigEntryLayout.class.getResourceAsStream("entry-layouts.txt")) {
            if (in == null) {
                throw new IllegalStateException("entry-layouts.txt is not packaged");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
