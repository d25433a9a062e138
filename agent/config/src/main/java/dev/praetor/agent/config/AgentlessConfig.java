package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AgentlessKeys;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.socket.Subnet;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads and validates the {@code agentless} settings. Pure. */
public final class AgentlessConfig {

    private AgentlessConfig() {}

    public static AgentlessSettings of(RuntimeConfig config) {
        Settings settings = config.settings();
        List<String> networks = new ArrayList<>(settings.get(AgentlessKeys.CHECK_CIDRS));
        if (config.node().devMode()) {
            networks.addAll(List.of("127.0.0.0/8", "::1/128"));
        }
        return new AgentlessSettings(
                settings.get(AgentlessKeys.AGENT_API),
                settings.get(AgentlessKeys.EXTERNAL_NODES),
                settings.get(AgentlessKeys.DEFAULT_LEASE),
                networks,
                settings.get(AgentlessKeys.MAX_CHECKS),
                settings.get(ServiceKeys.CHECK_UPDATE_INTERVAL),
                settings.get(ServiceKeys.CHECK_OUTPUT_MAX_SIZE),
                settings.get(ServiceKeys.DISCARD_CHECK_OUTPUT));
    }

    static void validate(RuntimeConfig config, Consumer<String> warnings) throws ConfigException {
        AgentlessSettings agentless = of(config);
        if (agentless.agentApi() && Agentless.isNode(config.node().name())) {
            throw new ConfigException("node_name is invalid: " + Agentless.RESERVED_NAME);
        }
        if (agentless.defaultLease().compareTo(AgentlessSettings.MIN_LEASE) < 0) {
            throw new ConfigException("agentless.default_lease must be at least 5s, but is "
                    + config.settings().asWritten(AgentlessKeys.DEFAULT_LEASE));
        }
        if (agentless.maxChecks() < 1) {
            throw new ConfigException("agentless.max_checks must be at least 1, but is " + agentless.maxChecks());
        }
        for (String network : config.settings().get(AgentlessKeys.CHECK_CIDRS)) {
            if (!Cidr.isValid(network)) {
                throw new ConfigException("agentless.check_cidrs has the invalid network " + GoQuote.quote(network)
                        + "; use CIDR notation, such as 10.0.0.0/8");
            }
            if (Subnet.parse(network) == null) {
                warnings.accept("agentless.check_cidrs ignores the network " + GoQuote.quote(network)
                        + "; use IPv4 notation without leading zeros, such as 10.0.0.0/8");
            }
        }
    }
}
