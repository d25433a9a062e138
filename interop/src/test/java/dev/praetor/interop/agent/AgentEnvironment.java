package dev.praetor.interop.agent;

import java.util.Map;

/** Environment variables that make agents cheaper to test. Consul ignores them. */
public final class AgentEnvironment {

    private static final String JAVA_OPTIONS = "PRAETOR_JAVA_OPTIONS";

    /** Disables the optimizing compiler, which halves the CPU time of an agent that lives for a few seconds. */
    public static final Map<String, String> SHORT_LIVED =
            Map.of(JAVA_OPTIONS, "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining");

    /** Makes server rebalancing and the deregistration of critical services ten times as fast. */
    public static final Map<String, String> SHORT_INTERVALS = Map.of(JAVA_OPTIONS, "-Dpraetor.test.speedup=10");

    private AgentEnvironment() {}
}
