package dev.praetor.agent.start;

import dev.praetor.agent.check.ScriptPermission;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.local.DefinitionWarnings;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.watch.ConfiguredWatch;
import dev.praetor.agent.watch.WatchException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.tls.TlsException;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A dry run of agent startup. Finds errors in the configuration and its files, such as unknown log levels, short gossip
 * keys, unreadable certificates and invalid definitions or watches. Changes nothing and opens no ports.
 */
public final class StartupDryRun {

    private final RuntimeConfig config;

    private StartupDryRun(RuntimeConfig config) {
        this.config = config;
    }

    /**
     * Validates the configuration.
     *
     * @throws StartException for the first error, with the message that the agent would print
     */
    public static void check(RuntimeConfig config) throws StartException {
        new StartupDryRun(config).check();
    }

    /** Returns the warnings that the agent would log about the services and checks of a valid configuration. */
    public static List<String> definitionWarnings(RuntimeConfig config) {
        return DefinitionWarnings.of(
                        config.node().name(),
                        config.get(ServiceKeys.SERVICES).stream()
                                .map(ConfiguredDefinitions::service)
                                .toList(),
                        config.get(ServiceKeys.CHECKS).stream()
                                .map(ConfiguredDefinitions::check)
                                .toList())
                .messages();
    }

    private void check() throws StartException {
        if (!config.node().id().isEmpty()) {
            NodeId.validate(config.node().id());
        }
        try {
            AgentTls.load(config);
        } catch (TlsException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
        StartRules.checkSettings(config);
        for (Map<String, Object> each : config.get(ServiceKeys.SERVICES)) {
            checkService(ConfiguredDefinitions.service(each));
        }
        for (Map<String, Object> each : config.get(ServiceKeys.CHECKS)) {
            check(ConfiguredDefinitions.check(each));
        }
        for (Map<String, Object> each : config.get(ServiceKeys.WATCHES)) {
            try {
                ConfiguredWatch.parse(each, warning -> {});
            } catch (WatchException e) {
                throw new StartException(String.valueOf(e.getMessage()));
            }
        }
    }

    private void checkService(ServiceDefinition service) throws StartException {
        String errorPrefix = "Failed to register service " + GoQuote.quote(service.name()) + ": ";
        if (service.name().isEmpty()) {
            throw new StartException(errorPrefix + "Service name missing");
        }
        for (CheckType each : service.allChecks()) {
            String rejection = rejection(each);
            if (rejection != null) {
                throw new StartException(errorPrefix + rejection);
            }
        }
    }

    private void check(CheckDefinition check) throws StartException {
        boolean named = !check.effectiveId().isEmpty() || !check.serviceId().isEmpty();
        String rejection = named ? rejection(check.type()) : "CheckID missing";
        if (rejection != null) {
            throw new StartException("Failed to register check '" + check.name() + "': " + rejection);
        }
    }

    private @Nullable String rejection(CheckType check) {
        boolean command = CheckKind.running(check.probe()).runsCommand();
        return command
                ? new ScriptPermission(
                                config.get(ServiceKeys.ENABLE_SCRIPT_CHECKS),
                                config.get(ServiceKeys.ENABLE_LOCAL_SCRIPT_CHECKS))
                        .rejection(Origin.CONFIG)
                : null;
    }
}
