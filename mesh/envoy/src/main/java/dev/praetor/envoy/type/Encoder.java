package dev.praetor.envoy.type;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.protobuf.WireType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks a tree against its type while encoding it. Fields are in order of their numbers, and maps in key order. */
final class Encoder {

    /** Envoy's protobuf parser rejects deeper messages. */
    static final int MAX_DEPTH = 100;

    static final int MAX_BYTES = 32 << 20;

    private record Assignment(Field field, String name, Object value) {}

    private static final Comparator<Assignment> FIELD_ORDER =
            Comparator.comparingInt(a -> a.field().number());

    private final MessageWriter out = new MessageWriter(256, Encoder::grow);
    private int depth;

    private Encoder() {}

    static byte[] encode(MessageType type, @Nullable Object tree) {
        Encoder encoder = new Encoder();
        encoder.message(type, tree);
        Meter.chargeEncoded(encoder.out.size());
        return encoder.out.toByteArray();
    }

    private static int grow(int current, long needed) {
        if (needed > MAX_BYTES) {
            throw new EncodingException("the encoded message exceeds the limit of " + MAX_BYTES + " bytes");
        }
        int capacity = Math.clamp(2L * current, (int) needed, MAX_BYTES);
        Meter.charge((long) capacity - current);
        return capacity;
    }

    private void message(MessageType type, @Nullable Object value) {
        if (++depth > MAX_DEPTH) {
            throw new EncodingException("messages are nested deeper than the limit of " + MAX_DEPTH);
        }
        if (type.name().equals(WellKnownTypes.ANY)) {
            any(value);
        } else if (value instanceof Encoded encoded) {
            requireType(type, encoded.type());
            out.raw(encoded.bytes());
        } else if (WellKnownTypes.isSpecial(type)) {
            for (Assignment assignment : assignments(type, WellKnownTypes.toFields(type, value))) {
                field(assignment.field(), assignment.value());
            }
        } else {
            for (Assignment assignment : assignments(type, object(value))) {
                try {
                    field(assignment.field(), assignment.value());
                } catch (EncodingException e) {
                    throw e.under(assignment.name());
                }
            }
        }
        depth--;
    }

    private static List<Assignment> assignments(MessageType type, Map<?, ?> members) {
        List<Assignment> assignments = new ArrayList<>(members.size());
        for (Map.Entry<?, ?> member : members.entrySet()) {
            String name = member.getKey().toString();
            if (name.equals(Message.TYPE_KEY)) {
                requireType(type, typeName(member.getValue()));
                continue;
            }
            Field field = type.field(name);
            if (field == null) {
                throw new EncodingException("unknown field " + Scalars.describe(name) + " in " + type.name());
            }
            Object value = member.getValue();
            if (value == null
                    && field.typeName().equals(WellKnownTypes.VALUE)
                    && !field.repeated()
                    && field.mapKey() == null) {
                value = WellKnownTypes.Null.INSTANCE;
            }
            if (value != null) {
                requireUnassigned(assignments, field, name);
                assignments.add(new Assignment(field, name, value));
            }
        }
        assignments.sort(FIELD_ORDER);
        return assignments;
    }

    private static void requireUnassigned(List<Assignment> assignments, Field field, String name) {
        for (Assignment earlier : assignments) {
            if (earlier.field().number() == field.number()
                    || (!field.oneof().isEmpty()
                            && field.oneof().equals(earlier.field().oneof()))) {
                throw new EncodingException("set only one of " + earlier.name() + " and " + name);
            }
        }
    }

    private void any(@Nullable Object value) {
        String typeName;
        Object contents = value;
        if (value instanceof Encoded encoded) {
            typeName = encoded.type();
        } else {
            Map<?, ?> members = object(value);
            if (members.isEmpty()) {
                return;
            }
            typeName = typeName(members.get(Message.TYPE_KEY));
            if (WellKnownTypes.isSpecial(TypeTable.message(typeName))) {
                if (members.size() != 2 || !members.containsKey("value")) {
                    throw new EncodingException(typeName + " takes exactly the fields \"@type\" and \"value\"");
                }
                contents = members.get("value");
            }
        }
        out.oneOf(1, (Message.TYPE_URL_PREFIX + typeName).getBytes(StandardCharsets.UTF_8));
        int before = out.size();
        int start = out.beginMessage(2);
        message(TypeTable.message(typeName), contents);
        if (out.size() == start) {
            out.truncate(before);
        } else {
            out.endMessage(start);
        }
    }

    private void field(Field field, Object value) {
        if (field.mapKey() != null) {
            map(field, object(value));
        } else if (!field.repeated()) {
            single(field, value, !field.oneof().isEmpty());
        } else if (!(value instanceof List<?> elements)) {
            throw Scalars.mismatch("a list", value);
        } else if (!elements.isEmpty()) {
            list(field, elements);
        }
    }

    private void list(Field field, List<?> elements) {
        int wireType = field.kind().wireType();
        boolean packed = wireType != WireType.LENGTH;
        int start = packed ? out.beginMessage(field.number()) : 0;
        for (int i = 0; i < elements.size(); i++) {
            try {
                if (packed) {
                    out.bits(wireType, Scalars.bits(field, elements.get(i)));
                } else {
                    single(field, elements.get(i), true);
                }
            } catch (EncodingException e) {
                throw e.under("[" + i + "]");
            }
        }
        if (packed) {
            out.endMessage(start);
        }
    }

    private void map(Field field, Map<?, ?> entries) {
        Field keyField = field.entryKey();
        Field valueField = field.entryValue();
        for (String key :
                entries.keySet().stream().map(String.class::cast).sorted().toList()) {
            try {
                int start = out.beginMessage(field.number());
                single(keyField, key, true);
                single(valueField, entries.get(key), true);
                out.endMessage(start);
            } catch (EncodingException e) {
                throw e.under("[" + Scalars.describe(key) + "]");
            }
        }
    }

    private void single(Field field, @Nullable Object value, boolean keepDefault) {
        int wireType = field.kind().wireType();
        if (field.kind() == Field.Kind.MESSAGE) {
            int start = out.beginMessage(field.number());
            message(TypeTable.message(field.typeName()), value);
            out.endMessage(start);
        } else if (wireType == WireType.LENGTH) {
            byte[] bytes = Scalars.bytes(field, value);
            if (keepDefault || bytes.length > 0) {
                out.oneOf(field.number(), bytes);
            }
        } else {
            long bits = Scalars.bits(field, value);
            if (keepDefault || bits != 0) {
                out.tag(field.number(), wireType);
                out.bits(wireType, bits);
            }
        }
    }

    private static Map<?, ?> object(@Nullable Object value) {
        return switch (value) {
            case Message message -> message.fields();
            case Map<?, ?> map -> map;
            case null, default -> throw Scalars.mismatch("an object", value);
        };
    }

    private static String typeName(@Nullable Object url) {
        if (!(url instanceof String text)) {
            throw Scalars.mismatch("a type URL in \"@type\"", url);
        }
        return text.substring(text.lastIndexOf('/') + 1);
    }

    private static void requireType(MessageType expected, String actual) {
        if (!expected.name().equals(actual)) {
            throw new EncodingException("expected the type " + expected.name() + ", found " + Scalars.describe(actual));
        }
    }
}
