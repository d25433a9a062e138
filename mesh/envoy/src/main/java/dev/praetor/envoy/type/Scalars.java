package dev.praetor.envoy.type;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.json.JsonNumber;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the scalar values of a tree by the rules of protobuf's JSON mapping. */
final class Scalars {

    private static final int MAX_SHOWN = 120;
    private static final int MAX_NUMBER_LENGTH = 100;
    private static final int MAX_INTEGER_DIGITS = 20;

    private Scalars() {}

    /** Returns the wire bits of a number, boolean or enum constant. They are zero for the default value. */
    static long bits(Field field, @Nullable Object value) {
        return switch (field.kind()) {
            case BOOL -> {
                if (!(value instanceof Boolean flag)) {
                    throw mismatch("true or false", value);
                }
                yield flag ? 1 : 0;
            }
            case ENUM ->
                value instanceof String constant
                        ? TypeTable.enumType(field.typeName()).number(constant)
                        : integer(value, Integer.SIZE, true);
            case INT32, SFIXED32 -> integer(value, Integer.SIZE, true);
            case UINT32, FIXED32 -> integer(value, Integer.SIZE, false);
            case INT64, SFIXED64 -> integer(value, Long.SIZE, true);
            case UINT64, FIXED64 -> integer(value, Long.SIZE, false);
            case SINT32 -> zigzag(integer(value, Integer.SIZE, true));
            case SINT64 -> zigzag(integer(value, Long.SIZE, true));
            case FLOAT -> Float.floatToIntBits((float) floating(value, Float.MAX_VALUE));
            case DOUBLE -> Double.doubleToLongBits(floating(value, Double.MAX_VALUE));
            case STRING, BYTES, MESSAGE -> throw new IllegalArgumentException(field + " is not numeric");
        };
    }

    /** The inverse of {@link #bits}. */
    static Object value(Field field, long bits) {
        return switch (field.kind()) {
            case BOOL -> bits != 0;
            case ENUM -> TypeTable.enumType(field.typeName()).constant((int) bits);
            case INT32, SFIXED32 -> (long) (int) bits;
            case UINT32, FIXED32 -> bits & 0xffffffffL;
            case INT64, SFIXED64 -> bits;
            case UINT64, FIXED64 -> bits < 0 ? new BigInteger(Long.toUnsignedString(bits)) : (Object) bits;
            case SINT32, SINT64 -> bits >>> 1 ^ -(bits & 1);
            case FLOAT -> (double) Float.intBitsToFloat((int) bits);
            case DOUBLE -> Double.longBitsToDouble(bits);
            case STRING, BYTES, MESSAGE -> throw new IllegalArgumentException(field + " is not numeric");
        };
    }

    /** Returns the contents of a string or bytes field. Errors do not show the value, which may be a key. */
    static byte[] bytes(Field field, @Nullable Object value) {
        if (!(value instanceof String text)) {
            throw mismatch("a string", value);
        }
        if (field.kind() == Field.Kind.STRING) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException e) {
            throw new EncodingException("the value is not valid Base64");
        }
    }

    private static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    private static long integer(@Nullable Object value, int width, boolean signed) {
        BigInteger number = value instanceof Integer || value instanceof Long
                ? BigInteger.valueOf(((Number) value).longValue())
                : wholeNumber(value);
        if (number == null || number.bitLength() > (signed ? width - 1 : width) || (!signed && number.signum() < 0)) {
            throw new EncodingException(
                    describe(value) + " is not " + (signed ? "a signed " : "an unsigned ") + width + "-bit integer");
        }
        return number.longValue();
    }

    private static @Nullable BigInteger wholeNumber(@Nullable Object value) {
        BigDecimal number = decimal(value);
        // The digits are counted first, because expanding a huge exponent would take unbounded time.
        if (number.signum() != 0 && (long) number.precision() - number.scale() > MAX_INTEGER_DIGITS) {
            return null;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() > 0 ? null : stripped.toBigInteger();
    }

    private static double floating(@Nullable Object value, double max) {
        if (value instanceof Double number && (!Double.isFinite(number) || Math.abs(number) <= max)) {
            return number;
        }
        if (value instanceof String text
                && List.of("NaN", "Infinity", "-Infinity").contains(text)) {
            return Double.parseDouble(text);
        }
        double number = Double.parseDouble(decimal(value).toString());
        if (Math.abs(number) > max) {
            throw new EncodingException(describe(value) + " is out of range");
        }
        return number;
    }

    private static BigDecimal decimal(@Nullable Object value) {
        if (!(value instanceof Number || value instanceof JsonNumber || value instanceof String)) {
            throw mismatch("a number", value);
        }
        String text = value.toString();
        if (text.length() > MAX_NUMBER_LENGTH) {
            throw new EncodingException("a number is limited to " + MAX_NUMBER_LENGTH + " characters");
        }
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw new EncodingException(describe(value) + " is not a number");
        }
    }

    /** Reports a value of the wrong kind without showing it, since a misplaced string may be a private key. */
    static EncodingException mismatch(String expected, @Nullable Object value) {
        return new EncodingException("expected " + expected + ", found " + describeKind(value));
    }

    static String describe(@Nullable Object value) {
        String text = String.valueOf(value);
        String shown = text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text;
        return value instanceof String ? GoQuote.quote(shown) : shown;
    }

    static String describeKind(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case String _ -> "a string";
            case List<?> _ -> "a list";
            case Map<?, ?> _, Message _ -> "an object";
            default -> describe(value);
        };
    }
}
