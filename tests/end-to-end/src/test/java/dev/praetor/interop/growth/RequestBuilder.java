package dev.praetor.interop.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.wire.GoTime;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a request from its record declaration and a template, with some dimensions grown. A dimension is the path of a
 * list, map or string, or a name that several fields share. {@code growth/scenarios.txt} describes the templates.
 */
final class RequestBuilder {

    /** The sizes that are multiplied. Both are large for real use. */
    private static final int BASE_ELEMENTS = 10;

    private static final int BASE_CHARACTERS = 800;

    /** The limit of an HTTP request body. */
    private static final long MAX_BYTES = 8L << 20;

    private static final Pattern SHARED_NAME = Pattern.compile("<(\\w+)>");

    /** @param explicit whether a template sets the value, so that it takes part in the scenario */
    record Dimension(String path, boolean collection, boolean explicit) {}

    /** One of the copies in the nearest collection that has grown. */
    private record Copy(int index, int count) {}

    private final Map<String, Map<?, ?>> defaults;
    private final Map<String, String> variables;
    private final List<String> grown;
    private final int factor;
    private final Budget size = Budget.of(MAX_BYTES, "the request", "it is not sent");

    RequestBuilder(Map<String, Map<?, ?>> defaults, Map<String, String> variables, List<String> grown, int factor) {
        this.defaults = defaults;
        this.variables = variables;
        this.grown = grown;
        this.factor = factor;
    }

    /** Adds the dimensions of a type, whether or not the template mentions them. */
    static void dimensions(Type type, @Nullable Object template, String path, Consumer<Dimension> found) {
        if (type instanceof ParameterizedType collection) {
            found.accept(new Dimension(path, true, template != null));
            Collection<?> elements = template instanceof Map<?, ?> map ? map.values() : (List<?>) template;
            if (elements != null) {
                elements.forEach(element -> dimensions(elementType(collection), element, path + ".*", found));
            }
            dimensions(elementType(collection), null, path + ".*", found);
            if (collection.getRawType() == Map.class) {
                found.accept(new Dimension(path + ".key", false, false));
            }
        } else if (type instanceof Class<?> declared && declared.isRecord()) {
            for (RecordComponent field : declared.getRecordComponents()) {
                dimensions(
                        field.getGenericType(),
                        template instanceof Map<?, ?> map ? map.get(field.getName()) : null,
                        path + "." + field.getName(),
                        found);
            }
        } else if (type == String.class || type == Bytes.class || type == Object.class) {
            SHARED_NAME
                    .matcher(String.valueOf(template))
                    .results()
                    .forEach(name -> found.accept(new Dimension(name.group(), false, true)));
            found.accept(new Dimension(path, false, false));
        }
    }

    private static Type elementType(ParameterizedType collection) {
        return List.of(collection.getActualTypeArguments()).getLast();
    }

    /** @throws dev.praetor.base.memory.MemoryLimitException if the request itself is too large */
    Object build(Class<?> type, Map<?, ?> template, String path) {
        return Objects.requireNonNull(value(type, type.isRecord() ? template : null, path, new Copy(0, 1)));
    }

    private @Nullable Object value(Type type, @Nullable Object template, String path, Copy copy) {
        size.charge(16);
        if (type instanceof ParameterizedType collection) {
            return collection.getRawType() == Map.class
                    ? map(elementType(collection), template, path, copy)
                    : list(elementType(collection), template, path, copy);
        }
        Class<?> declared = (Class<?>) type;
        if (declared == ConfigEntry.class && template instanceof Map<?, ?> entry) {
            declared = Objects.requireNonNull(EntryKind.of(String.valueOf(entry.get("kind"))))
                    .codec()
                    .zero()
                    .getClass();
        }
        if (declared.isRecord()) {
            return record(declared, template, path, copy);
        }
        return switch (declared.getSimpleName()) {
            case "String" -> text(template, path, copy);
            case "Bytes" -> Bytes.of(text(template, path, copy));
            case "Object" ->
                template == null || template instanceof String
                        ? text(template, path, copy)
                        : untyped(template, path, copy);
            case "boolean", "Boolean" -> Boolean.TRUE.equals(template);
            case "int", "Integer" -> Integer.valueOf((int) number(template, copy));
            case "long", "Long" -> Long.valueOf((long) number(template, copy));
            case "float" -> Float.valueOf((float) number(template, copy));
            case "double", "Double" -> Double.valueOf(number(template, copy));
            case "Duration" -> Duration.ofSeconds((long) number(template, copy));
            case "Instant" -> GoTime.ZERO;
            default -> {
                assertThat(declared.isEnum())
                        .as("%s has the unsupported type %s", path, type)
                        .isTrue();
                yield declared.getEnumConstants()[0];
            }
        };
    }

    private Object untyped(Object template, String path, Copy copy) {
        return template instanceof List<?> ? list(Object.class, template, path, copy) : template;
    }

    private Object record(Class<?> type, @Nullable Object template, String path, Copy copy) {
        Map<Object, Object> members = new HashMap<>(defaults.getOrDefault(type.getSimpleName(), Map.of()));
        if (template != null) {
            members.putAll((Map<?, ?>) template);
        }
        List<Class<?>> types = new ArrayList<>();
        List<@Nullable Object> values = new ArrayList<>();
        for (RecordComponent field : type.getRecordComponents()) {
            String child = path + "." + field.getName();
            Object member = members.remove(field.getName());
            boolean absent = member == null
                    && !leadsToGrowth(child)
                    && field.getAnnotatedType().isAnnotationPresent(Nullable.class);
            types.add(field.getType());
            values.add(absent ? null : value(field.getGenericType(), member, child, copy));
        }
        if (!members.isEmpty()) {
            throw new AssertionError(type + " has no fields " + members.keySet());
        }
        try {
            return type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot build " + path, e);
        }
    }

    private List<@Nullable Object> list(Type type, @Nullable Object template, String path, Copy outer) {
        List<?> elements = template == null ? List.of(placeholder(type)) : (List<?>) template;
        List<@Nullable Object> list = new ArrayList<>();
        for (Copy copy : copies(template, path, outer)) {
            elements.forEach(element -> list.add(value(type, element, path + ".*", copy)));
        }
        return list;
    }

    private Map<String, @Nullable Object> map(Type type, @Nullable Object template, String path, Copy outer) {
        Map<?, ?> entries = template == null ? Map.of("k#", placeholder(type)) : (Map<?, ?>) template;
        Map<String, @Nullable Object> map = new TreeMap<>();
        for (Copy copy : copies(template, path, outer)) {
            entries.forEach((key, element) ->
                    map.computeIfAbsent(text(key, path + ".key", copy), _ -> value(type, element, path + ".*", copy)));
        }
        return map;
    }

    private static Object placeholder(Type type) {
        if (type instanceof ParameterizedType collection) {
            Object element = placeholder(elementType(collection));
            return collection.getRawType() == Map.class ? Map.of("k#", element) : List.of(element);
        }
        Class<?> declared = (Class<?>) type;
        return declared.isRecord() ? Map.of() : Number.class.isAssignableFrom(declared) ? "500+#" : "x#";
    }

    private List<Copy> copies(@Nullable Object template, String path, Copy outer) {
        if (!grown.contains(path)) {
            return template != null || leadsToGrowth(path) ? List.of(outer) : List.of();
        }
        int count = BASE_ELEMENTS * factor;
        return IntStream.range(0, count)
                .mapToObj(index -> new Copy(outer.index() * count + index, count))
                .toList();
    }

    private boolean leadsToGrowth(String path) {
        return grown.stream().anyMatch(dimension -> dimension.equals(path) || dimension.startsWith(path + "."));
    }

    private String text(@Nullable Object template, String path, Copy copy) {
        String pattern = template == null ? "" : (String) template;
        String text = SHARED_NAME
                        .matcher(variables.getOrDefault(pattern, pattern))
                        .replaceAll(name -> name.group(1) + padding(name.group()))
                        .replace("#", copy.index() == 0 ? "" : String.valueOf(copy.index()))
                + padding(path);
        size.charge(text.length());
        return text;
    }

    private String padding(String dimension) {
        return grown.contains(dimension) ? "x".repeat(BASE_CHARACTERS * factor) : "";
    }

    private static double number(@Nullable Object template, Copy copy) {
        return switch (template) {
            case null -> 0;
            case Number number -> number.doubleValue();
            case String share when share.equals("100/n") -> 100.0 / copy.count();
            default -> Double.parseDouble(template.toString().replace("+#", "")) + copy.index();
        };
    }
}
