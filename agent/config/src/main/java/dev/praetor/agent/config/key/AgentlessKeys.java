package dev.praetor.agent.config.key;

import dev.praetor.model.agentless.AgentlessSettings;
import java.time.Duration;
import java.util.List;

/** Settings for services without an agent. */
public final class AgentlessKeys {

    static final KeyGroup KEYS = new KeyGroup("Services without agents", Scope.CLUSTER).reloadable();
    private static final AgentlessSettings DEFAULTS = AgentlessSettings.OFF;

    public static final Key<Boolean> AGENT_API =
            KEYS.flag("agentless.agent_api", false).doc("Makes all servers act as one agent.");
    public static final Key<Boolean> EXTERNAL_NODES = KEYS.flag("agentless.external_nodes", false)
            .doc("Runs the checks of external nodes on the servers, in place of consul-esm.");
    public static final Key<Duration> DEFAULT_LEASE = KEYS.duration("agentless.default_lease", DEFAULTS.defaultLease())
            .doc("The `DeregisterCriticalServiceAfter` of checks that do not set it. At least 5s.");
    public static final Key<List<String>> CHECK_CIDRS = KEYS.strings("agentless.check_cidrs", DEFAULTS.checkCidrs())
            .doc("Networks that servers may probe. Replaces the default list. `-dev` adds loopback.");
    public static final Key<Integer> MAX_CHECKS = KEYS.integer("agentless.max_checks", DEFAULTS.maxChecks())
            .doc("Maximum number of checks that the servers run, including TTL checks.");

    private AgentlessKeys() {}
}
