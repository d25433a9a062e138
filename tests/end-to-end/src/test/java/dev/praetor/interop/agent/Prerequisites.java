package dev.praetor.interop.agent;

import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.Assumptions;

/** Decides whether a test that lacks a prerequisite is skipped or fails. */
public final class Prerequisites {

    private Prerequisites() {}

    /** Returns whether the environment has {@code CI=true}. */
    public static boolean isCi() {
        return Boolean.parseBoolean(System.getenv("CI"));
    }

    /**
     * Requires something that {@code .ci/run} installs. If it is missing, the test fails when {@code CI=true} and is
     * skipped otherwise.
     */
    public static void requireInstalled(boolean installed, String name) {
        if (!installed && isCi()) {
            fail("%s is not installed, and CI=true does not allow skipping this test", name);
        }
        assume(installed, name + " is not installed");
    }

    /** Returns the value of an environment variable, such as {@code VAULT_BINARY}, or skips the test. */
    public static String variable(String name) {
        String value = System.getenv().getOrDefault(name, "");
        assume(!value.isEmpty(), name + " is not set");
        return value;
    }

    /** Skips the test, even in CI, if the machine lacks something that CI cannot install, such as root privileges. */
    public static void assume(boolean available, String reason) {
        if (!available) {
            System.err.println("SKIPPED: " + reason);
            Assumptions.abort(reason);
        }
    }
}
