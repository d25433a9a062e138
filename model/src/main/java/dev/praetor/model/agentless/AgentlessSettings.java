package dev.praetor.model.agentless;

import java.time.Duration;
import java.util.List;

/**
 * The {@code agentless} block, and the agent's check settings that also apply to checks that servers run.
 *
 * @param defaultLease applies to checks without {@code DeregisterCriticalServiceAfter}
 * @param checkCidrs the networks that probes may connect to
 * @param updateInterval the minimum time between writes that change only a check's output
 * @param outputMaxSize in bytes
 */
public record AgentlessSettings(
        boolean agentApi,
        boolean externalNodes,
        Duration defaultLease,
        List<String> checkCidrs,
        int maxChecks,
        Duration updateInterval,
        int outputMaxSize,
        boolean discardOutput) {

    public static final Duration MIN_LEASE = Duration.ofSeconds(5);

    public static final AgentlessSettings OFF = new AgentlessSettings(
            false,
            false,
            Duration.ofDays(3),
            List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"),
            50_000,
            Duration.ofMinutes(5),
            4096,
            false);

    public AgentlessSettings {
        checkCidrs = List.copyOf(checkCidrs);
    }

    /** Returns the lease of a check with the given {@code DeregisterCriticalServiceAfter}. */
    public Duration lease(Duration deregisterAfter) {
        if (!deregisterAfter.isPositive()) {
            return defaultLease;
        }
        return deregisterAfter.compareTo(MIN_LEASE) < 0 ? MIN_LEASE : deregisterAfter;
    }
}
