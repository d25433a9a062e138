package dev.praetor.build;

/** The seed of every fuzzer, generator and simulation: {@code -Dpraetor.seed}, or 1. */
public final class Seed {

    /** Printed once per test process. */
    public static final long VALUE = Long.getLong("praetor.seed", 1);

    static {
        System.err.println("Randomized tests use -Dpraetor.seed=" + VALUE);
    }

    /** Whether {@code -Dpraetor.soak} is set, as it is by the soak script. */
    public static final boolean SOAK = Boolean.getBoolean("praetor.soak");

    private Seed() {}

    /**
     * Returns how often a randomized test repeats: {@code soak} times with {@code -Dpraetor.soak}, which the soak
     * script sets, and otherwise {@code usual} times.
     */
    public static int rounds(int usual, int soak) {
        return SOAK ? soak : usual;
    }
}
