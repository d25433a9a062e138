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

    /** The JVM options that child processes inherit, for tests that clear the environment. */
    public static final Map<String, String> INHERITED =
            Map.of(JAVA_OPTIONS, System.getenv().getOrDefault(JAVA_OPTIONS, ""));

    /** Restores the JVM options that users run with. */
    public static final Map<String, String> PRODUCTION = Map.of(JAVA_OPTIONS, "");

    /** Makes server rebalancing and the deregistration of critical services ten times as fast. */
    public static final Map<String, String> SHORT_INTERVALS =
            Map.of(JAVA_OPTIONS, INHERITED.get(JAVA_OPTIONS) + " -Dpraetor.test.speedup=10");

    private AgentEnvironment() {}
}
