package dev.praetor.agent.openapi;

import dev.praetor.agent.http.Endpoint;
import dev.praetor.base.Bytes;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.BoundServices;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives JSON schemas from records. A response schema requires every field that is always written and allows no
 * others. A request schema, named with the suffix {@code Input}, makes every field optional and allows the other
 * spellings that the decoder accepts.
 */
final class Schemas {
    private static final Map<String, Object> NULL = Map.of("type", "null");
    private static final Map<Class<?>, Map<String, Object>> SCALARS = Map.ofEntries(
            Map.entry(Void.class, NULL),
            Map.entry(Object.class, Map.of()),
            Map.entry(Map.class, Map.of("type", "object")),
            Map.entry(String.class, Map.of("type", "string")),
            Map.entry(Bytes.class, Map.of("type", "string")),
            Map.entry(Boolean.class, Map.of("type", "boolean")),
            Map.entry(Integer.class, Map.of("type", "integer")),
            Map.entry(Long.class, Map.of("type", "integer", "format", "int64")),
            Map.entry(Float.class, Map.of("type", "number")),
            Map.entry(Double.class, Map.of("type", "number")),
            Map.entry(Instant.class, Map.of("type", "string", "format", "date-time")));

    private final boolean input;
    private final Map<String, Class<?>> named = new HashMap<>();
    private final Map<String, Object> components;

    /** Adds the schemas of records to {@code components} as they are referenced. */
    Schemas(boolean input, Map<String, Object> components) {
        this.input = input;
        this.components = components;
    }

    /**
     * Gives a title to each inline object whose generated name is taken. Generators name such an object by joining its
     * parent's name and its own, so the map {@code Upstream.Config} would collide with the schema {@code UpstreamConfig}.
     */
    static Map<String, Object> withDistinctNames(Map<String, Object> components) {
        Map<String, Object> result = new TreeMap<>(components);
        components.forEach((name, component) -> {
            if (component instanceof Map<?, ?> schema && schema.get("properties") instanceof Map<?, ?> fields) {
                Map<Object, Object> titled = new TreeMap<>(fields);
                titled.replaceAll((field, value) -> components.containsKey(name + field)
                                && value instanceof Map<?, ?> inline
                                && String.valueOf(inline.get("type")).contains("object")
                        ? with(inline, "title", field + "Map")
                        : value);
                result.put(name, with(schema, "properties", titled));
            }
        });
        return result;
    }

    private static Map<Object, Object> with(Map<?, ?> schema, String key, Object value) {
        Map<Object, Object> copy = new TreeMap<>(schema);
        copy.put(key, value);
        return copy;
    }

    Map<String, Object> of(Endpoint.Result result) {
        return switch (result) {
            case Endpoint.Result.Value(Class<?> type) -> of(type);
            case Endpoint.Result.MapOf(Class<?> type) -> mapOf(type.isArray() ? nullable(of(type)) : of(type));
            case Endpoint.Result.Field(String name, Class<?> type) -> object(Map.of(name, of(type)), List.of(name));
        };
    }

    Map<String, Object> of(Class<?> type) {
        if (type.isArray()) {
            return Map.of("type", "array", "items", of(type.componentType()));
        }
        if (type == BoundServices.class) {
            return of(type.getRecordComponents()[0].getAnnotatedType());
        }
        if (type == Duration.class) {
            return input
                    ? Map.of(
                            "type",
                            List.of("string", "integer"),
                            "description",
                            "A duration such as 10s, or nanoseconds")
                    : Map.of("type", "integer", "format", "int64", "description", "Nanoseconds");
        }
        Map<String, Object> scalar =
                SCALARS.get(MethodType.methodType(type).wrap().returnType());
        return scalar != null ? scalar : reference(HandwrittenJson.shapeOf(type));
    }

    private Map<String, Object> of(AnnotatedType type) {
        if (type instanceof AnnotatedParameterizedType generic) {
            AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
            AnnotatedType last = arguments[arguments.length - 1];
            // A list inside a map or list is null if the client sent it so.
            Map<String, Object> element =
                    isNullable(last) || last instanceof AnnotatedParameterizedType ? nullable(of(last)) : of(last);
            return arguments.length == 1 ? Map.of("type", "array", "items", element) : mapOf(element);
        }
        return type.getType() == Bytes.class && isNullable(type)
                ? Map.of("type", "string", "contentEncoding", "base64")
                : of((Class<?>) type.getType());
    }

    private Map<String, Object> reference(Class<?> type) {
        String name = (type.getPackageName().endsWith(".txn.body") ? "Txn" : "")
                + type.getSimpleName()
                + (input ? "Input" : "");
        Class<?> earlier = named.putIfAbsent(name, type);
        if (earlier == null) {
            components.put(name, type == ConfigEntry.class ? configEntry() : record(type));
        } else if (earlier != type) {
            throw new IllegalArgumentException(type + " and " + earlier + " have the same schema name");
        }
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    private Map<String, Object> configEntry() {
        return Map.of(
                "oneOf",
                Stream.of(EntryKind.values())
                        .map(kind -> of(kind.codec().zero().getClass()))
                        .toList());
    }

    private Map<String, Object> record(Class<?> type) {
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type + " is not a record; describe its output in HandwrittenJson");
        }
        Map<String, Object> properties = new TreeMap<>();
        List<String> required = new ArrayList<>();
        for (JsonField field : JsonField.of(type)) {
            Map<String, Object> schema = field.durationString() && !input
                    ? Map.of("type", "string", "description", "A duration such as 10s")
                    : of(field.type());
            properties.put(
                    field.name(),
                    isNullable(field.type()) && (input || !field.omitEmpty()) ? nullable(schema) : schema);
            if (!field.omitEmpty()) {
                required.add(field.name());
            }
        }
        for (EntryKind kind : EntryKind.values()) {
            if (type.isInstance(kind.codec().zero())) {
                properties.put("Kind", Map.of("type", "string", "const", kind.text()));
            }
        }
        return object(properties, required);
    }

    private Map<String, Object> object(Map<String, Object> properties, List<String> required) {
        return input
                ? Map.of("type", "object", "properties", properties)
                : Map.of(
                        "type",
                        "object",
                        "properties",
                        properties,
                        "required",
                        required,
                        "additionalProperties",
                        false);
    }

    private static Map<String, Object> mapOf(Map<String, Object> values) {
        return Map.of("type", "object", "additionalProperties", values);
    }

    private static boolean isNullable(AnnotatedType type) {
        return type.isAnnotationPresent(Nullable.class);
    }

    private static Map<String, Object> nullable(Map<String, Object> schema) {
        if (schema.get("type") instanceof String type) {
            Map<String, Object> widened = new TreeMap<>(schema);
            widened.put("type", List.of(type, "null"));
            return widened;
        }
        return schema.isEmpty() ? schema : Map.of("anyOf", List.of(schema, NULL));
    }
}
