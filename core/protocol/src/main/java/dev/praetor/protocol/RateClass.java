package dev.praetor.protocol;

/** The budget of {@code limits.request_limits} that a method draws from. */
public enum RateClass {
    READ,
    WRITE,
    /** Never limited: operators and the servers themselves need these methods while a server is overloaded. */
    EXEMPT
}
