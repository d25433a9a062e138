package dev.praetor.interop.agent;

import org.junit.jupiter.api.Assumptions;

/** Skips long-running tests unless their Maven profile is selected. */
public final class Profile {

    private Profile() {}

    /** Skips the calling test unless the build runs with {@code -Pname}. */
    public static void require(String name) {
        boolean requested = Boolean.getBoolean("praetor.profile." + name);
        if (!requested) {
            System.err.println("SKIPPED, the build runs without -P" + name);
        }
        Assumptions.assumeTrue(requested, "the build runs without -P" + name);
    }
}
