package dev.praetor.envoy.type;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns the output of {@link Encoder} back into a tree. It never sees bytes from the network. */
final class Decoder {

    private Decoder() {}

    static Message decode(MessageType type, ByteBuffer in) {
        return new Message(fields(type, in));
    }

    private static SortedMap<String, Object> fields(MessageType type, ByteBuffer in) {
        SortedMap<String, Object> fields = new TreeMap<>();
        Map<String, List<@Nullable Object>> lists = new HashMap<>();
        Map<String, Map<String, @Nullable Object>> maps = new HashMap<>();
        while (in.hasRemaining()) {
            Field field = Objects.requireNonNull(type.field((int) (varint(in) >>> 3)));
            if (field.mapKey() != null) {
                entry(field, delimited(in), maps.computeIfAbsent(field.name(), _ -> new TreeMap<>()));
            } else if (field.repeated()) {
                elements(field, in, lists.computeIfAbsent(field.name(), _ -> new ArrayList<>()));
            } else {
                fields.put(field.name(), Objects.requireNonNullElse(single(field, in), WellKnownTypes.Null.INSTANCE));
            }
        }
        lists.forEach((name, list) -> fields.put(name, Collections.unmodifiableList(list)));
        maps.forEach((name, map) -> fields.put(name, Collections.unmodifiableMap(map)));
        return fields;
    }

    private static void entry(Field field, ByteBuffer entry, Map<String, @Nullable Object> map) {
        entry.get();
        String key = String.valueOf(single(field.entryKey(), entry));
        entry.get();
        map.put(key, single(field.entryValue(), entry));
    }

    private static void elements(Field field, ByteBuffer in, List<@Nullable Object> list) {
        if (field.kind().wireType() == WireBuffer.DELIMITED) {
            list.add(single(field, in));
            return;
        }
        ByteBuffer packed = delimited(in);
        while (packed.hasRemaining()) {
            list.add(single(field, packed));
        }
    }

    private static @Nullable Object single(Field field, ByteBuffer in) {
        Meter.chargeField(null);
        return switch (field.kind()) {
            case MESSAGE -> message(TypeTable.message(field.typeName()), delimited(in));
            case STRING -> new String(bytes(in), StandardCharsets.UTF_8);
            case BYTES -> Base64.getEncoder().encodeToString(bytes(in));
            case FIXED32, SFIXED32, FLOAT -> Scalars.value(field, Integer.reverseBytes(in.getInt()));
            case FIXED64, SFIXED64, DOUBLE -> Scalars.value(field, Long.reverseBytes(in.getLong()));
            default -> Scalars.value(field, varint(in));
        };
    }

    private static @Nullable Object message(MessageType type, ByteBuffer in) {
        if (type.name().equals(WellKnownTypes.ANY)) {
            return any(in);
        }
        return WellKnownTypes.isSpecial(type) ? WellKnownTypes.fromFields(type, fields(type, in)) : decode(type, in);
    }

    private static Message any(ByteBuffer in) {
        if (!in.hasRemaining()) {
            return Message.EMPTY;
        }
        in.get();
        Message header = Message.of(Message.TYPE_KEY, new String(bytes(in), StandardCharsets.UTF_8));
        MessageType type = TypeTable.message(header.type());
        ByteBuffer contents = in;
        if (in.hasRemaining()) {
            in.get();
            contents = delimited(in);
        }
        return WellKnownTypes.isSpecial(type)
                ? header.with("value", message(type, contents))
                : header.withAll(decode(type, contents));
    }

    private static byte[] bytes(ByteBuffer in) {
        int length = (int) varint(in);
        Meter.charge(length);
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static ByteBuffer delimited(ByteBuffer in) {
        int length = (int) varint(in);
        ByteBuffer contents = in.slice(in.position(), length);
        in.position(in.position() + length);
        return contents;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
