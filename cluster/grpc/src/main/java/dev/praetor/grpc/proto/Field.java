package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.protobuf.WireType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A field of a message, and the codec for its value.
 *
 * @param type the type of the value, the elements or the map values
 * @param nullable whether an absent field is {@code null} instead of the default value
 * @param oneof the name of the oneof that contains the field, or an empty string
 */
public record Field(int number, String name, ValueType type, Label label, boolean nullable, String oneof) {

    private static final int KEY = 1;
    private static final int VALUE = 2;

    /** How many values a field has. */
    public enum Label {
        SINGULAR,
        REPEATED,
        /** A map with string keys. */
        MAP
    }

    Class<?> javaType() {
        return switch (label) {
            case SINGULAR -> type.javaType();
            case REPEATED -> List.class;
            case MAP -> Map.class;
        };
    }

    int wireType() {
        return label == Label.SINGULAR ? type.wireType() : WireType.LENGTH;
    }

    void write(MessageWriter out, Object value) {
        switch (label) {
            case SINGULAR -> {
                if (nullable || !type.isOmitted(value)) {
                    type.write(out, number, value);
                }
            }
            case REPEATED -> {
                for (Object element : (List<?>) value) {
                    type.write(out, number, element);
                }
            }
            case MAP -> ((Map<?, ?>) value).forEach((key, each) -> writeEntry(out, (String) key, each));
        }
    }

    private void writeEntry(MessageWriter out, String key, @Nullable Object value) {
        int start = out.beginMessage(number);
        out.string(KEY, key);
        if (value != null && !type.isOmitted(value)) {
            type.write(out, VALUE, value);
        }
        out.endMessage(start);
    }

    /** Reads one occurrence of the field and combines it with the result for the earlier ones. */
    @SuppressWarnings("unchecked") // The earlier result came from this method.
    Object read(MessageReader in, @Nullable Object earlier) {
        return switch (label) {
            case SINGULAR -> type.read(in, earlier);
            case REPEATED -> {
                List<Object> list = earlier == null ? new ArrayList<>(2) : (List<Object>) earlier;
                list.add(type.finish(type.read(in, null)));
                yield list;
            }
            case MAP -> {
                Map<String, Object> map = earlier == null ? new LinkedHashMap<>() : (Map<String, Object>) earlier;
                readEntry(in.message(), map);
                yield map;
            }
        };
    }

    private void readEntry(MessageReader entry, Map<String, Object> map) {
        String key = "";
        Object value = null;
        for (int field = entry.next(); field != 0; field = entry.next()) {
            if (field == KEY && entry.wireType() == WireType.LENGTH) {
                key = entry.string();
            } else if (field == VALUE && entry.wireType() == type.wireType()) {
                value = type.read(entry, value);
            }
        }
        map.put(key, value == null ? type.defaultValue() : type.finish(value));
    }

    /** Returns the field's value, given the last result of {@link #read} or {@code null} if it was absent. */
    @Nullable
    Object finish(@Nullable Object read) {
        if (read != null) {
            return label == Label.SINGULAR ? type.finish(read) : read;
        }
        if (nullable) {
            return null;
        }
        return switch (label) {
            case SINGULAR -> type.defaultValue();
            case REPEATED -> List.of();
            case MAP -> Map.of();
        };
    }
}
