package dev.praetor.agent.autoconfig;

import dev.praetor.model.wire.GoTime;
import dev.praetor.model.wire.JsonWriter;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A protobuf message in the shape of its JSON mapping, which is also the format of {@code auto-config.json}. Absent
 * fields have their zero value. Not thread-safe.
 */
final class Message {

    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Converts a parsed JSON object. */
    static Message ofJson(Map<?, ?> object) {
        Message message = new Message();
        object.forEach((name, value) -> {
            if (value != null) {
                message.set(String.valueOf(name), fromJson(value));
            }
        });
        return message;
    }

    private static Object fromJson(Object value) {
        return switch (value) {
            case Map<?, ?> object -> ofJson(object);
            case List<?> list ->
                list.stream().filter(Objects::nonNull).map(Message::fromJson).toList();
            case Boolean flag -> flag;
            default -> value.toString();
        };
    }

    /**
     * @param value a string, boolean, message or a list of them; numbers and timestamps are strings
     */
    Message set(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Sets a field unless the value is empty or false. */
    Message setIfPresent(String name, Object value) {
        return value.equals("") || value.equals(false) ? this : set(name, value);
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    boolean flag(String name) {
        return fields.get(name) instanceof Boolean flag && flag;
    }

    /**
     * @throws NumberFormatException if the field is not a number
     */
    long number(String name) {
        return text(name).isEmpty() ? 0 : Long.parseUnsignedLong(text(name));
    }

    /**
     * @throws java.time.DateTimeException if the field is not a timestamp
     */
    Instant time(String name) {
        return text(name).isEmpty() ? GoTime.ZERO : Instant.parse(text(name));
    }

    Message message(String name) {
        return fields.get(name) instanceof Message message ? message : new Message();
    }

    <T> List<T> list(String name, Class<T> type) {
        return fields.get(name) instanceof List<?> list
                ? list.stream().filter(type::isInstance).map(type::cast).toList()
                : List.of();
    }

    byte[] toJson() {
        JsonWriter out = new JsonWriter();
        out.any(toTree(this));
        return out.toByteArray();
    }

    private static Object toTree(Object value) {
        if (value instanceof Message message) {
            Map<String, Object> object = new LinkedHashMap<>();
            message.fields.forEach((name, field) -> object.put(name, toTree(field)));
            return object;
        }
        return value instanceof List<?> list
                ? list.stream().map(Message::toTree).toList()
                : value;
    }
}
