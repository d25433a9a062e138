package dev.praetor.agent.profile;

import java.util.List;

/**
 * Describes a profile's values for Go's tools.
 *
 * @param types the types of a sample's values
 * @param periodType the type of the sampling period
 * @param period the sampling period
 * @param defaultType the type shown by default
 */
record ProfileKind(List<Type> types, Type periodType, long period, String defaultType) {

    /** A value type and its unit, such as {@code samples} and {@code count}. */
    record Type(String name, String unit) {}

    private static final Type SPACE = new Type("space", "bytes");

    /** CPU samples, at the flight recorder's highest rate. */
    static final ProfileKind CPU = new ProfileKind(
            List.of(new Type("samples", "count"), new Type("cpu", "nanoseconds")),
            new Type("cpu", "nanoseconds"),
            10_000_000,
            "cpu");

    /** Allocated and live objects. {@code allocs} and {@code heap} differ only in their default type. */
    static final ProfileKind ALLOCATIONS = new ProfileKind(
            List.of(
                    new Type("alloc_objects", "count"),
                    new Type("alloc_space", "bytes"),
                    new Type("inuse_objects", "count"),
                    new Type("inuse_space", "bytes")),
            SPACE,
            1,
            "alloc_space");

    /** Like {@link #ALLOCATIONS}, with live objects as the default type. */
    static final ProfileKind HEAP = new ProfileKind(ALLOCATIONS.types(), SPACE, 1, "inuse_space");

    /** Lock contention. */
    static final ProfileKind CONTENTION = new ProfileKind(
            List.of(new Type("contentions", "count"), new Type("delay", "nanoseconds")),
            new Type("contentions", "count"),
            1,
            "delay");

    /** Returns a kind with a single count. */
    static ProfileKind counting(String name) {
        Type type = new Type(name, "count");
        return new ProfileKind(List.of(type), type, 1, name);
    }
}
