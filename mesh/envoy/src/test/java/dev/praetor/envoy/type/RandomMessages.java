package dev.praetor.envoy.type;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import com.google.protobuf.util.Values;
import java.util.List;
import java.util.Random;

/** Generates random messages of Envoy's types. */
final class RandomMessages {

    private static final List<String> STRINGS = List.of("", "a", "é\u2603\ud83d\ude00", "\"\\\n<", "x".repeat(200));
    private static final long[] NUMBERS = {
        0, 1, -1, 127, 128, Integer.MAX_VALUE, Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE
    };

    private final Random random;
    private final List<Descriptor> types = EnvoyDescriptors.messages();

    RandomMessages(Random random) {
        this.random = random;
    }

    com.google.protobuf.Message message(Descriptor type, int depth) {
        return switch (type.getFullName()) {
            case "google.protobuf.Any" ->
                depth < 0 ? Any.getDefaultInstance() : Any.pack(message(pick(types), depth - 1));
            case "google.protobuf.Duration" -> Durations.fromNanos(number());
            case "google.protobuf.Timestamp" -> Timestamps.fromNanos(number());
            case "google.protobuf.Value" ->
                pick(List.of(
                        Values.ofNull(),
                        Values.of(false),
                        Values.of(0),
                        Values.of(-1.5),
                        Values.of(pick(STRINGS)),
                        Values.of(
                                List.of(Values.ofNull(), Values.of(com.google.protobuf.Struct.getDefaultInstance())))));
            default -> fields(type, depth);
        };
    }

    private DynamicMessage fields(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (!type.getOptions().getMapEntry() && (depth < 0 || random.nextInt(3) == 0)) {
                continue;
            }
            if (!field.isRepeated()) {
                message.setField(field, value(field, depth));
                continue;
            }
            // One map entry, because the oracle does not sort them.
            for (int count = field.isMapField() ? 1 : 2; count > 0; count--) {
                message.addRepeatedField(field, value(field, depth));
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> random.nextBoolean();
            case INT -> (int) number();
            case LONG -> number();
            case FLOAT -> pick(List.of(0f, 0.1f, -3e9f, Float.NaN));
            case DOUBLE -> pick(List.of(0d, 0.1, -1e300, Double.POSITIVE_INFINITY));
            case STRING -> pick(STRINGS);
            case BYTE_STRING -> ByteString.copyFromUtf8(pick(STRINGS));
            case ENUM -> pick(field.getEnumType().getValues());
            case MESSAGE -> message(field.getMessageType(), depth - 1);
        };
    }

    private long number() {
        return NUMBERS[random.nextInt(NUMBERS.length)];
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
