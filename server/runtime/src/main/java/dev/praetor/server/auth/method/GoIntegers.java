package dev.praetor.server.auth.method;

/** Converts JSON numbers to integers as Go does. Pure. */
final class GoIntegers {

    /** The smallest number that overflows a {@code long}. */
    private static final double TOO_LARGE = 0x1p63;

    private GoIntegers() {}

    /** Truncates the fraction. Out-of-range values become {@link Long#MIN_VALUE}, as in Consul on x86-64. */
    static long of(double number) {
        return number >= -TOO_LARGE && number < TOO_LARGE ? (long) number : Long.MIN_VALUE;
    }
}
