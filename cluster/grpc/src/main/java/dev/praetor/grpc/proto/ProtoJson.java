package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Protobuf's JSON mapping, as trees of maps and lists, with the field names as declared. It covers strings, booleans,
 * 64-bit integers, timestamps, and messages and lists of these. Pure.
 */
public final class ProtoJson {

    private ProtoJson() {}

    /** Returns a message's tree. Fields with their default value are omitted. */
    public static <T> Map<String, Object> toTree(MessageType<T> type, T message) {
        return object(type, Objects.requireNonNull(message));
    }

    private static Map<String, Object> object(MessageType<?> type, Object message) {
        Map<String, Object> object = new LinkedHashMap<>();
        type.forEachField(message, (field, value) -> {
            if (value instanceof List<?> list) {
                object.put(
                        field.name(),
                        list.stream().map(each -> toJson(field, each)).toList());
            } else if (!field.type().isOmitted(value)) {
                object.put(field.name(), toJson(field, value));
            }
        });
        return object;
    }

    private static Object toJson(Field field, Object value) {
        return switch (value) {
            case Instant time -> time.toString();
            case Long number -> field.type().equals(Scalar.INT64) ? number.toString() : Long.toUnsignedString(number);
            default -> field.type() instanceof MessageType<?> type ? object(type, value) : value;
        };
    }

    /**
     * Converts a parsed JSON object, skipping unknown fields.
     *
     * @throws BadMessageException if a value has the wrong type. It names the field but not the value.
     */
    public static <T> T fromTree(MessageType<T> type, Map<?, ?> tree) {
        MessageWriter out = new MessageWriter();
        writeFields(out, type, tree);
        return type.decode(out.toByteArray());
    }

    private static void writeFields(MessageWriter out, MessageType<?> type, Map<?, ?> tree) {
        for (Field field : type.fields()) {
            Object value = tree.get(field.name());
            if (value instanceof List<?> list && field.label() == Field.Label.REPEATED) {
                list.stream().filter(Objects::nonNull).forEach(each -> write(out, field, each));
            } else if (value != null) {
                write(out, field, value);
            }
        }
    }

    private static void write(MessageWriter out, Field field, Object json) {
        Class<?> held = field.type().javaType();
        if (held != Instant.class && field.type() instanceof MessageType<?> type && json instanceof Map<?, ?> object) {
            out.message(field.number(), object, (nested, members) -> writeFields(nested, type, members));
        } else {
            field.type().write(out, field.number(), scalar(field, held, json));
        }
    }

    private static Object scalar(Field field, Class<?> held, Object json) {
        try {
            if (held == Instant.class) {
                return Instant.parse(json.toString());
            }
            if (held == long.class) {
                String text = json.toString();
                return field.type().equals(Scalar.INT64) ? Long.parseLong(text) : Long.parseUnsignedLong(text);
            }
        } catch (DateTimeException | NumberFormatException e) {
            throw invalid(field);
        }
        if ((held == String.class && json instanceof String) || (held == boolean.class && json instanceof Boolean)) {
            return json;
        }
        throw invalid(field);
    }

    private static BadMessageException invalid(Field field) {
        return new BadMessageException("invalid value for the field " + field.name());
    }
}
