package dev.praetor.build;

/** The seed of every fuzzer, generator and simulation: {@code -Dpraetor.seed}, or 1. */
public final class Seed {

    /** Printed once per test process. */
    public static final long VALUE = Long.getLong("praetor.seed", 1);

    static {
        System.err.println("Randomized tests use -Dpraetor.seed=" + VALUE);
    }

    private Seed() {}
}
