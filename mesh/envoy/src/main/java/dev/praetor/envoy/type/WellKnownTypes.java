package dev.praetor.envoy.type;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates between the special JSON forms of protobuf's well-known types and their fields. */
final class WellKnownTypes {

    static final String ANY = "google.protobuf.Any";
    static final String VALUE = "google.protobuf.Value";

    private static final String PACKAGE = "google.protobuf.";
    private static final Pattern DURATION = Pattern.compile("(-?)([0-9]{1,12})(?:\\.([0-9]{1,9}))?s");
    private static final long MAX_DURATION_SECONDS = 315_576_000_000L;

    /** The JSON null in a field of type {@code Value}. In any other field, null means that the field is not set. */
    enum Null {
        INSTANCE;

        @Override
        public String toString() {
            return "null";
        }
    }

    private WellKnownTypes() {}

    /** Returns whether the JSON form of a type differs from an object with its fields. */
    static boolean isSpecial(MessageType type) {
        return type.name().startsWith(PACKAGE) && !type.name().equals("google.protobuf.Empty");
    }

    /** Returns the fields of a special type other than {@code Any}. */
    static Map<String, ?> toFields(MessageType type, @Nullable Object value) {
        if (type.name().equals(VALUE)) {
            return switch (value == null ? Null.INSTANCE : value) {
                case Null _ -> Map.of("null_value", 0);
                case String _ -> Map.of("string_value", value);
                case Boolean _ -> Map.of("bool_value", value);
                case List<?> _ -> Map.of("list_value", value);
                case Map<?, ?> _, Message _ -> Map.of("struct_value", value);
                default -> Map.of("number_value", value);
            };
        }
        if (value == null) {
            throw Scalars.mismatch("a value", null);
        }
        return switch (type.name().substring(PACKAGE.length())) {
            case "Duration" -> durationFields(value instanceof Duration duration ? duration : parseDuration(value));
            case "Timestamp" -> timestampFields(value);
            default -> Map.of(type.fields().getFirst().name(), value); // wrappers, Struct and ListValue
        };
    }

    /** The inverse of {@link #toFields}. */
    static @Nullable Object fromFields(MessageType type, Map<String, Object> fields) {
        return switch (type.name().substring(PACKAGE.length())) {
            case "Duration" -> Duration.ofSeconds(number(fields, "seconds"), number(fields, "nanos"));
            case "Timestamp" ->
                Instant.ofEpochSecond(number(fields, "seconds"), number(fields, "nanos"))
                        .toString();
            case "Value" ->
                fields.containsKey("null_value")
                        ? null
                        : fields.values().iterator().next();
            case "Struct" -> fields.getOrDefault("fields", Map.of());
            case "ListValue" -> fields.getOrDefault("values", List.of());
            case "StringValue", "BytesValue" -> fields.getOrDefault("value", "");
            default -> fields.getOrDefault("value", Scalars.value(type.fields().getFirst(), 0));
        };
    }

    private static long number(Map<String, Object> fields, String name) {
        return fields.get(name) instanceof Long number ? number : 0;
    }

    private static Duration parseDuration(Object value) {
        if (!(value instanceof String text)) {
            throw Scalars.mismatch("a duration such as \"1.5s\"", value);
        }
        Matcher parts = DURATION.matcher(text);
        if (!parts.matches()) {
            throw new EncodingException(Scalars.describe(text) + " is not a duration in seconds, such as \"1.5s\"");
        }
        String fraction = Objects.requireNonNullElse(parts.group(3), "") + "000000000";
        Duration duration =
                Duration.ofSeconds(Long.parseLong(parts.group(2)), Long.parseLong(fraction.substring(0, 9)));
        return parts.group(1).isEmpty() ? duration : duration.negated();
    }

    private static Map<String, ?> durationFields(Duration duration) {
        Duration length = duration.abs();
        if (length.toSeconds() > MAX_DURATION_SECONDS) {
            throw new EncodingException(
                    length.toSeconds() + " seconds exceed the longest duration, " + MAX_DURATION_SECONDS + "s");
        }
        int sign = duration.isNegative() ? -1 : 1;
        return Map.of("seconds", sign * length.toSeconds(), "nanos", sign * length.toNanosPart());
    }

    private static Map<String, ?> timestampFields(Object value) {
        if (!(value instanceof String text)) {
            throw Scalars.mismatch("an RFC 3339 time", value);
        }
        try {
            OffsetDateTime time = OffsetDateTime.parse(text);
            if (time.getYear() < 1 || time.getYear() > 9999) {
                throw new EncodingException(Scalars.describe(text) + " is outside the years 1 to 9999");
            }
            return Map.of("seconds", time.toEpochSecond(), "nanos", time.getNano());
        } catch (DateTimeParseException e) {
            throw new EncodingException(Scalars.describe(text) + " is not an RFC 3339 time");
        }
    }
}
