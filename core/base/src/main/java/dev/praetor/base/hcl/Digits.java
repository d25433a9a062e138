package dev.praetor.base.hcl;

/** Scans number and escape syntax shared by HCL and JSON. Each method returns the character at which it stopped. */
final class Digits {

    private Digits() {}

    static boolean isDecimal(int character) {
        return character >= '0' && character <= '9';
    }

    static boolean isHexadecimal(int character) {
        return value(character) < 16;
    }

    private static int value(int character) {
        if (isDecimal(character)) {
            return character - '0';
        }
        if (character >= 'a' && character <= 'f') {
            return character - 'a' + 10;
        }
        return character >= 'A' && character <= 'F' ? character - 'A' + 10 : 16;
    }

    /** Reads digits and unreads the first non-digit. */
    static int mantissa(Input input, int first) {
        if (!isDecimal(first)) {
            return first;
        }
        int character = first;
        while (isDecimal(character)) {
            character = input.next();
        }
        input.unreadUnlessEnd(character);
        return character;
    }

    /** Reads the digits after a decimal point. */
    static int fraction(Input input, int point) {
        return point == '.' ? mantissa(input, input.peek()) : point;
    }

    /** Reads the exponent after an {@code e}. */
    static int exponent(Input input, int e) {
        if (!isExponent(e)) {
            return e;
        }
        int character = input.next();
        if (character == '-' || character == '+') {
            character = input.next();
        }
        return mantissa(input, character);
    }

    static boolean isExponent(int character) {
        return character == 'e' || character == 'E';
    }

    /** Reads a string escape after its backslash. */
    static void escape(Input input) {
        int character = input.next();
        switch (character) {
            case 'a', 'b', 'f', 'n', 'r', 't', 'v', '\\', '"' -> {}
            case '0', '1', '2', '3', '4', '5', '6', '7' -> digits(input, character, 8, 3);
            case 'x' -> digits(input, input.next(), 16, 2);
            case 'u' -> digits(input, input.next(), 16, 4);
            case 'U' -> digits(input, input.next(), 16, 8);
            default -> input.error("illegal char escape");
        }
    }

    private static void digits(Input input, int first, int base, int expected) {
        int missing = expected;
        int character = first;
        while (missing > 0 && value(character) < base) {
            character = input.next();
            if (character == Input.END) {
                break;
            }
            missing--;
        }
        if (missing > 0) {
            input.error("illegal char escape");
        }
        if (missing != expected) {
            input.unreadUnlessEnd(character);
        }
    }
}
