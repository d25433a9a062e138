package dev.praetor.cli.command.services;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;

/**
 * Reads service definitions from configuration files. As in Consul, the files are validated as complete agent
 * configurations, and their other settings are ignored.
 */
final class ServiceFiles {

    private ServiceFiles() {}

    /**
     * Returns the decoded services from all files.
     *
     * @param paths files and directories
     * @param terminal receives warnings about the files
     * @throws ConfigException with Consul's message if any file is invalid
     */
    static List<Map<String, Object>> read(List<String> paths, Terminal terminal) throws ConfigException {
        ConfigSources sources =
                new ConfigSources(true, Map.of(), Map.of(), paths, "", List.of(), List.of(), "localhost");
        RuntimeConfig config = ConfigLoader.load(sources, HostAddresses.ofThisMachine());
        config.warnings().forEach(terminal.error()::println);
        return config.get(ServiceKeys.SERVICES);
    }

    /** Returns a string field of a service, or an empty string if it is missing. */
    static String text(Map<String, Object> service, String key) {
        return service.get(key) instanceof String text ? text : "";
    }
}
