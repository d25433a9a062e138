package dev.praetor.base.go;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Formats floating-point numbers like Go, with the fewest digits that round-trip. Pure. */
public final class GoFloat {

    /** Smaller integers, such as most counts, are exact as floats and are written as plain digits in every format. */
    private static final int PLAIN_LIMIT = 1_000_000;

    private GoFloat() {}

    /** Formats a finite number like {@code encoding/json}, with an exponent outside [1e-6, 1e21). */
    public static String json(double value) {
        return isPlain(value) ? plain(value) : json(shortest(value));
    }

    /** Like {@link #json(double)}, for a finite float. */
    public static String json(float value) {
        return isPlain(value) ? plain(value) : json(shortest(value));
    }

    private static boolean isPlain(double value) {
        return Math.abs(value) < PLAIN_LIMIT && value == (int) value;
    }

    private static String plain(double value) {
        return value == 0 && 1 / value < 0 ? "-0" : Integer.toString((int) value);
    }

    private static String json(BigDecimal number) {
        double magnitude = Math.abs(number.doubleValue());
        if (magnitude >= 1e-6 && magnitude < 1e21) {
            return number.toPlainString();
        }
        int exponent = exponent(number);
        String power = exponent < 0 ? "e-" + -exponent : "e+" + (exponent < 10 ? "0" : "") + exponent;
        return mantissa(number) + power;
    }

    /** Formats like {@code strconv}'s {@code g} format for Prometheus, with an exponent outside [1e-4, 1e6). */
    public static String general(double value) {
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        if (value == 0) {
            return "0";
        }
        if (isPlain(value)) {
            return plain(value);
        }
        BigDecimal number = shortest(value);
        int exponent = exponent(number);
        if (exponent >= -4 && exponent < 6) {
            return number.toPlainString();
        }
        int size = Math.abs(exponent);
        return mantissa(number) + (exponent < 0 ? "e-" : "e+") + (size < 10 ? "0" : "") + size;
    }

    /** The power of ten of the first digit. */
    private static int exponent(BigDecimal number) {
        return number.precision() - number.scale() - 1;
    }

    private static String mantissa(BigDecimal number) {
        String digits = number.unscaledValue().abs().toString();
        String sign = number.signum() < 0 ? "-" : "";
        return sign + (digits.length() == 1 ? digits : digits.charAt(0) + "." + digits.substring(1));
    }

    private static BigDecimal shortest(double value) {
        BigDecimal digits = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        BigDecimal one = firstDigit(digits);
        return one.doubleValue() == value ? one : digits;
    }

    private static BigDecimal shortest(float value) {
        BigDecimal digits = new BigDecimal(Float.toString(value)).stripTrailingZeros();
        BigDecimal one = firstDigit(digits);
        return one.floatValue() == value ? one : digits;
    }

    /** Java always produces at least two digits, so try one. */
    private static BigDecimal firstDigit(BigDecimal digits) {
        return digits.precision() == 2 ? digits.round(new MathContext(1, RoundingMode.HALF_EVEN)) : digits;
    }
}
