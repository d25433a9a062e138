package dev.praetor.envoy.type;

import dev.praetor.base.protobuf.WireType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A field of a message type.
 *
 * @param kind the kind of the value, of a list's elements, or of a map's values
 * @param typeName the full name of the message or enum type; empty for other kinds
 * @param mapKey the kind of the keys, if the field is a map
 * @param oneof the group of mutually exclusive fields that the field belongs to, or empty
 */
public record Field(
        int number,
        String name,
        String jsonName,
        Kind kind,
        String typeName,
        boolean repeated,
        @Nullable Kind mapKey,
        String oneof) {

    /** Protobuf's value types. */
    public enum Kind {
        BOOL,
        ENUM,
        INT32,
        INT64,
        UINT32,
        UINT64,
        SINT32,
        SINT64,
        FIXED32,
        SFIXED32,
        FLOAT,
        FIXED64,
        SFIXED64,
        DOUBLE,
        STRING,
        BYTES,
        MESSAGE;

        int wireType() {
            return switch (this) {
                case BOOL, ENUM, INT32, INT64, UINT32, UINT64, SINT32, SINT64 -> WireType.VARINT;
                case FIXED32, SFIXED32, FLOAT -> WireType.FIXED32;
                case FIXED64, SFIXED64, DOUBLE -> WireType.FIXED64;
                case STRING, BYTES, MESSAGE -> WireType.LENGTH;
            };
        }

        private static Kind parse(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** Parses a line of the type table, whose header describes the format. */
    static Field parse(List<String> words) {
        Map<String, String> options = new HashMap<>();
        for (String word : words.subList(3, words.size())) {
            String[] option = word.split("=", 2);
            options.put(option[0], option[option.length - 1]);
        }
        String name = words.get(1);
        String[] type = words.get(2).split("=", 2);
        String mapKey = options.get("map");
        return new Field(
                Integer.parseInt(words.get(0)),
                name,
                options.getOrDefault("json", camelCase(name)),
                Kind.parse(type[0]),
                type.length > 1 ? type[1] : "",
                options.containsKey("repeated"),
                mapKey == null ? null : Kind.parse(mapKey),
                options.getOrDefault("oneof", ""));
    }

    static String camelCase(String name) {
        StringBuilder out = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') {
                out.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
            }
        }
        return out.toString();
    }

    /** Returns the key field of this map's entries. */
    Field entryKey() {
        return new Field(1, "key", "key", Objects.requireNonNull(mapKey), "", false, null, "");
    }

    /** Returns the value field of this map's entries. */
    Field entryValue() {
        return new Field(2, "value", "value", kind, typeName, false, null, "");
    }
}
