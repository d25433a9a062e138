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
 * @param suspended whether the cluster owns instances although nothing sets {@code agent_api}, as after a restore. The
 *     defaults could then delete healthy instances or probe forbidden networks, so no lease runs and they are not probed
 */
public record AgentlessSettings(
        boolean agentApi,
        boolean externalNodes,
        Duration defaultLease,
        List<String> checkCidrs,
        int maxChecks,
        Duration updateInterval,
        int outputMaxSize,
        boolean discardOutput,
        boolean suspended) {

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

    /** Creates settings that are not suspended. */
    public AgentlessSettings(
            boolean agentApi,
            boolean externalNodes,
            Duration defaultLease,
            List<String> checkCidrs,
            int maxChecks,
            Duration updateInterval,
            int outputMaxSize,
            boolean discardOutput) {
        this(
                agentApi,
                externalNodes,
                defaultLease,
                checkCidrs,
                maxChecks,
                updateInterval,
                outputMaxSize,
                discardOutput,
                false);
    }

    /** Returns suspended settings. The agent API stays on, because a 404 would make clients register locally. */
    public AgentlessSettings suspend() {
        return new AgentlessSettings(
                true,
                externalNodes,
                defaultLease,
                checkCidrs,
                maxChecks,
                updateInterval,
                outputMaxSize,
                discardOutput,
                true);
    }

    /** Returns the lease of a check with the given {@code DeregisterCriticalServiceAfter}. */
    public Duration lease(Duration deregisterAfter) {
        if (!deregisterAfter.isPositive()) {
            return defaultLease;
        }
        return deregisterAfter.compareTo(MIN_LEASE) < 0 ? MIN_LEASE : deregisterAfter;
    }
}
