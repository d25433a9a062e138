package dev.praetor.base.memory;

/** Limits that scale with the maximum heap size. Never use one where all servers must reach the same result. */
public final class HeapShare {

    /** Tells the operator how to raise such a limit. */
    public static final String REMEDY = "a larger heap (PRAETOR_JAVA_OPTIONS=-Xmx...) raises the limit";

    private HeapShare() {}

    /** The maximum heap size divided by {@code divisor}, in bytes. */
    public static long of(int divisor) {
        return Runtime.getRuntime().maxMemory() / divisor;
    }

    /** The heap in use, including garbage, in bytes. */
    public static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
