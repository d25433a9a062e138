package dev.praetor.grpc.proto;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.DOUBLE;
import static dev.praetor.grpc.proto.Scalar.INT32;
import static dev.praetor.grpc.proto.Scalar.INT64;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.base.Bytes;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.protobuf.BadMessageException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages of {@code google.protobuf}, held in their natural Java types. */
public final class WellKnownTypes {

    /** Above this, a double cannot represent every integer. */
    private static final double MAX_EXACT_INTEGER = 1L << 53;

    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private static final ProtoFile DURATION_FILE = new ProtoFile("google/protobuf/duration.proto", "google.protobuf");
    private static final ProtoFile STRUCT_FILE = new ProtoFile("google/protobuf/struct.proto", "google.protobuf");

    /** Seconds and nanos have the same sign. */
    private record SecondsAndNanos(long seconds, int nanos) {}

    private record Struct(Map<String, Value> fields) {}

    private record ListValue(List<Value> values) {}

    private record Value(
            @Nullable Integer nullValue,
            @Nullable Double numberValue,
            @Nullable String stringValue,
            @Nullable Boolean boolValue,
            @Nullable Struct structValue,
            @Nullable ListValue listValue) {}

    public static final MessageType<Duration> DURATION = DURATION_FILE
            .message(
                    "Duration",
                    SecondsAndNanos.class,
                    fields -> fields.field(1, "seconds", INT64).field(2, "nanos", INT32))
            .convert(Duration.class, WellKnownTypes::split, WellKnownTypes::join);

    public static final MessageType<Instant> TIMESTAMP = new ProtoFile(
                    "google/protobuf/timestamp.proto", "google.protobuf")
            .message(
                    "Timestamp",
                    SecondsAndNanos.class,
                    fields -> fields.field(1, "seconds", INT64).field(2, "nanos", INT32))
            .convert(
                    Instant.class,
                    time -> new SecondsAndNanos(time.getEpochSecond(), time.getNano()),
                    WellKnownTypes::instant);

    private static final EnumType NULL_VALUE = STRUCT_FILE.enumType("NullValue", "NULL_VALUE");

    private static final MessageType<Struct> STRUCT_RECORD =
            STRUCT_FILE.message("Struct", Struct.class, fields -> fields.map(1, "fields", WellKnownTypes.VALUE));

    private static final MessageType<ListValue> LIST_VALUE = STRUCT_FILE.message(
            "ListValue", ListValue.class, fields -> fields.repeated(1, "values", WellKnownTypes.VALUE));

    private static final MessageType<Value> VALUE = STRUCT_FILE.message("Value", Value.class, fields -> {
        fields.oneof("kind", 1, "null_value", NULL_VALUE);
        fields.oneof("kind", 2, "number_value", DOUBLE);
        fields.oneof("kind", 3, "string_value", STRING);
        fields.oneof("kind", 4, "bool_value", BOOL);
        fields.oneof("kind", 5, "struct_value", STRUCT_RECORD);
        fields.oneof("kind", 6, "list_value", LIST_VALUE);
    });

    /** A free-form map, which may hold nulls. Every number travels as a double, and whole ones decode to a long. */
    public static final MessageType<Map<String, Object>> STRUCT =
            STRUCT_RECORD.convert(Map.class, WellKnownTypes::toStruct, WellKnownTypes::fromStruct);

    private WellKnownTypes() {}

    /** Clamps the time to the range of {@link Instant}. */
    private static Instant instant(SecondsAndNanos time) {
        return Instant.ofEpochSecond(
                Math.clamp(time.seconds(), Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond()),
                Math.clamp(time.nanos(), 0, NANOS_PER_SECOND - 1));
    }

    private static SecondsAndNanos split(Duration duration) {
        return duration.isNegative() && duration.getNano() > 0
                ? new SecondsAndNanos(duration.getSeconds() + 1, duration.getNano() - NANOS_PER_SECOND)
                : new SecondsAndNanos(duration.getSeconds(), duration.getNano());
    }

    private static Duration join(SecondsAndNanos parts) {
        try {
            return Duration.ofSeconds(parts.seconds(), parts.nanos());
        } catch (ArithmeticException overflow) {
            throw new BadMessageException("duration out of range: " + parts.seconds() + " seconds");
        }
    }

    private static Struct toStruct(Map<?, ?> map) {
        Map<String, Value> fields = new LinkedHashMap<>();
        map.forEach((key, value) -> fields.put(String.valueOf(key), toValue(value)));
        return new Struct(fields);
    }

    private static Value toValue(@Nullable Object value) {
        return switch (value) {
            case null -> new Value(0, null, null, null, null, null);
            case Number number -> new Value(null, number.doubleValue(), null, null, null, null);
            case JsonNumber number -> toValue(Double.parseDouble(number.text()));
            case Bytes bytes -> toValue(Base64.getEncoder().encodeToString(bytes.array()));
            case Boolean bool -> new Value(null, null, null, bool, null, null);
            case Map<?, ?> map -> new Value(null, null, null, null, toStruct(map), null);
            case List<?> list -> new Value(null, null, null, null, null, toList(list));
            default -> new Value(null, null, value.toString(), null, null, null);
        };
    }

    private static ListValue toList(List<?> list) {
        List<Value> values = new ArrayList<>(list.size());
        for (Object element : list) {
            values.add(toValue(element));
        }
        return new ListValue(values);
    }

    @SuppressWarnings("NullAway") // Like JSON objects, these maps can hold nulls.
    private static Map<String, Object> fromStruct(Struct struct) {
        Map<String, Object> map = new LinkedHashMap<>();
        struct.fields().forEach((key, value) -> map.put(key, fromValue(value)));
        return map;
    }

    private static @Nullable Object fromValue(Value value) {
        if (value.structValue() != null) {
            return fromStruct(value.structValue());
        }
        if (value.listValue() != null) {
            List<@Nullable Object> list = new ArrayList<>();
            for (Value element : value.listValue().values()) {
                list.add(fromValue(element));
            }
            return list;
        }
        if (value.numberValue() != null) {
            double number = value.numberValue();
            boolean whole = number == Math.rint(number) && Math.abs(number) < MAX_EXACT_INTEGER;
            return whole ? (Object) (long) number : (Object) number;
        }
        return value.stringValue() != null ? value.stringValue() : value.boolValue();
    }
}
