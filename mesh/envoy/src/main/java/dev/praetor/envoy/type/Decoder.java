package dev.praetor.envoy.type;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.WireType;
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

    static Message decode(MessageType type, MessageReader in) {
        return new Message(fields(type, in));
    }

    private static SortedMap<String, Object> fields(MessageType type, MessageReader in) {
        SortedMap<String, Object> fields = new TreeMap<>();
        Map<String, List<@Nullable Object>> lists = new HashMap<>();
        Map<String, Map<String, @Nullable Object>> maps = new HashMap<>();
        for (int number = in.next(); number != 0; number = in.next()) {
            Field field = Objects.requireNonNull(type.field(number));
            if (field.mapKey() != null) {
                entry(field, in.message(), maps.computeIfAbsent(field.name(), _ -> new TreeMap<>()));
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

    private static void entry(Field field, MessageReader entry, Map<String, @Nullable Object> map) {
        entry.next();
        String key = String.valueOf(single(field.entryKey(), entry));
        entry.next();
        map.put(key, single(field.entryValue(), entry));
    }

    private static void elements(Field field, MessageReader in, List<@Nullable Object> list) {
        if (field.kind().wireType() == WireType.LENGTH) {
            list.add(single(field, in));
            return;
        }
        MessageReader packed = in.message();
        while (packed.remaining() > 0) {
            list.add(single(field, packed));
        }
    }

    private static @Nullable Object single(Field field, MessageReader in) {
        Meter.chargeField(null);
        return switch (field.kind()) {
            case MESSAGE -> message(TypeTable.message(field.typeName()), in.message());
            case STRING -> new String(bytes(in), StandardCharsets.UTF_8);
            case BYTES -> Base64.getEncoder().encodeToString(bytes(in));
            default -> Scalars.value(field, in.bits(field.kind().wireType()));
        };
    }

    private static @Nullable Object message(MessageType type, MessageReader in) {
        if (type.name().equals(WellKnownTypes.ANY)) {
            return any(in);
        }
        return WellKnownTypes.isSpecial(type) ? WellKnownTypes.fromFields(type, fields(type, in)) : decode(type, in);
    }

    private static Message any(MessageReader in) {
        if (in.next() == 0) {
            return Message.EMPTY;
        }
        Message header = Message.of(Message.TYPE_KEY, new String(bytes(in), StandardCharsets.UTF_8));
        MessageType type = TypeTable.message(header.type());
        MessageReader contents = in.next() == 0 ? in : in.message();
        return WellKnownTypes.isSpecial(type)
                ? header.with("value", message(type, contents))
                : header.withAll(decode(type, contents));
    }

    private static byte[] bytes(MessageReader in) {
        Meter.charge(in.peekLength());
        return in.bytes();
    }
}
