package dev.praetor.interop.agent;

import java.util.Map;

/**
 * Environment variables for the agents under test. Consul ignores them.
 *
 * <p>Maven runs these tests with {@code PRAETOR_JAVA_OPTIONS} set to disable the optimizing compiler, which halves the
 * CPU time of an agent that lives for a few seconds.
 */
public final class AgentEnvironment {

    private static final String JAVA_OPTIONS = "PRAETOR_JAVA_OPTIONS";

    private static final String SKIP_BUILD = "PRAETOR_SKIP_BUILD";

    /** The launcher's variables that child processes inherit, for tests that clear the environment. */
    public static final Map<String, String> INHERITED = Map.of(
            JAVA_OPTIONS,
            System.getenv().getOrDefault(JAVA_OPTIONS, ""),
            SKIP_BUILD,
            System.getenv().getOrDefault(SKIP_BUILD, ""));

    /** Restores the JVM options that users run with. */
    public static final Map<String, String> PRODUCTION = Map.of(JAVA_OPTIONS, "");

    /** Compiles methods as early as usual, which pays off in a JVM that runs many agents. */
    public static final Map<String, String> LONG_LIVED =
            Map.of(JAVA_OPTIONS, INHERITED.get(JAVA_OPTIONS) + " -XX:CompileThresholdScaling=1");

    /** Makes server rebalancing and the deregistration of critical services ten times as fast. */
    public static final Map<String, String> SHORT_INTERVALS =
            Map.of(JAVA_OPTIONS, INHERITED.get(JAVA_OPTIONS) + " -Dpraetor.test.speedup=10");

    /** Gives a planned restart ten times as long, because a busy machine may need more than 30 s to start an agent. */
    public static final Map<String, String> PATIENT =
            Map.of(JAVA_OPTIONS, INHERITED.get(JAVA_OPTIONS) + " -Dpraetor.test.patience=10");

    /** Like {@link #PATIENT}, and postpones the periodic sync by many hours, so that it cannot hide a missed update. */
    public static final Map<String, String> NO_PERIODIC_SYNC =
            Map.of(JAVA_OPTIONS, INHERITED.get(JAVA_OPTIONS) + " -Dpraetor.test.patience=1000");

    /**
     * Whether {@code -Dpraetor.soak} asks for every repeat of a scenario, and for a new process for every agent
     * and command.
     */
    public static final boolean SOAK = Boolean.getBoolean("praetor.soak");

    private AgentEnvironment() {}
}
