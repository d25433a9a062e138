package dev.praetor.cli.command.services;

import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.cli.Terminal;
import java.util.List;
import java.util.Map;

/**
 * Reads the services out of configuration files. The files are whole configurations of an agent and checked as such,
 * as by Consul; what else stands in them is left alone.
 */
final class ServiceFiles {

    private ServiceFiles() {}

    /**
     * The services of all files together, as decoded.
     *
     * @param paths files and directories
     * @param terminal receives the warnings about the files
     * @throws ConfigException with Consul's text, when any file is faulty
     */
    static List<Map<String, Object>> read(List<String> paths, Terminal terminal) throws ConfigException {
        ConfigSources sources =
                new ConfigSources(true, Map.of(), Map.of(), paths, "", List.of(), List.of(), "localhost");
        RuntimeConfig config = ConfigLoader.load(sources, HostAddresses.ofThisMachine());
        config.warnings().forEach(terminal.error()::println);
        return config.services();
    }

    /** A text of a service, empty when it has none. */
    static String text(Map<String, Object> service, String key) {
        return service.get(key) instanceof String text ? text : "";
    }
}
