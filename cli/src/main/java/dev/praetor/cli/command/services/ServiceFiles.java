package dev.praetor.cli.command.services;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads service definitions from configuration files. As in Consul, the files are validated as complete agent
 * configurations, and their other settings are ignored. A top-level check is not, because its service would pass without it.
 */
final class ServiceFiles {

    private ServiceFiles() {}

    /**
     * Returns the decoded services from all files, or aborts the command if there are none.
     *
     * @param paths files and directories
     * @param terminal receives warnings about the files
     * @throws ConfigException with Consul's message if any file is invalid
     */
    static List<Map<String, Object>> read(List<String> paths, Terminal terminal) throws ConfigException {
        return load(paths, terminal).get(ServiceKeys.SERVICES);
    }

    /** Like {@link #read}, but moves each top-level check into its service, and aborts if it has none in the files. */
    static List<Map<String, Object>> readWithChecks(List<String> paths, Terminal terminal) throws ConfigException {
        RuntimeConfig config = load(paths, terminal);
        List<Map<String, Object>> services = new ArrayList<>(config.get(ServiceKeys.SERVICES));
        List<String> ids = services.stream().map(ServiceFiles::id).toList();
        for (Map<String, Object> check : config.get(ServiceKeys.CHECKS)) {
            int owner = ids.lastIndexOf(text(check, "service_id"));
            if (owner < 0) {
                throw CommandSetup.abort(
                        terminal,
                        "Error: the check " + GoQuote.quote(id(check))
                                + " belongs to no service in these files, so nothing was registered. Set its service_id"
                                + " to one of " + ids + ", or load it from the agent's configuration directory.");
            }
            services.set(owner, withCheck(services.get(owner), check));
        }
        return services;
    }

    private static Map<String, Object> withCheck(Map<String, Object> service, Map<String, Object> check) {
        List<Map<String, Object>> checks = new ArrayList<>(ConfiguredDefinitions.checksOf(service));
        Map<String, Object> named = new LinkedHashMap<>(check);
        named.put("id", id(check));
        checks.add(named);
        Map<String, Object> extended = new LinkedHashMap<>(service);
        extended.remove("check");
        extended.put("checks", checks);
        return extended;
    }

    private static RuntimeConfig load(List<String> paths, Terminal terminal) throws ConfigException {
        ConfigSources sources =
                new ConfigSources(true, Map.of(), Map.of(), paths, "", List.of(), List.of(), "localhost");
        RuntimeConfig config = ConfigLoader.load(sources, HostAddresses.ofThisMachine());
        config.warnings().forEach(terminal.error()::println);
        if (config.get(ServiceKeys.SERVICES).isEmpty()) {
            throw CommandSetup.abort(
                    terminal,
                    "Error: found no service definition in " + String.join(", ", paths)
                            + ". It must be a \"service\" block in a file whose name ends in .hcl or .json.");
        }
        return config;
    }

    /** Returns the ID of a service or top-level check, which defaults to its name. */
    static String id(Map<String, Object> definition) {
        return text(definition, text(definition, "id").isEmpty() ? "name" : "id");
    }

    /** Returns a string field of a service, or an empty string if it is missing. */
    static String text(Map<String, Object> service, String key) {
        return service.get(key) instanceof String text ? text : "";
    }
}
