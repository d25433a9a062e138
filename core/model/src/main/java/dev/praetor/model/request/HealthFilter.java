package dev.praetor.model.request;

/**
 * Values of {@link ServiceSpecificRequest#healthFilterType}, which filter instances by their worst check (semantics.md
 * 4.14).
 */
public final class HealthFilter {
    /** All instances. */
    public static final int NONE = 0;

    /** Instances without a critical check. */
    public static final int NOT_CRITICAL = 1;

    /** Instances whose checks all pass. */
    public static final int ONLY_PASSING = 2;

    private HealthFilter() {}
}
