package dev.praetor.agent;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.watch.ConfiguredWatch;
import dev.praetor.agent.watch.WatchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the watches defined in the configuration. */
final class ConfiguredWatchesFactory {

    private static final Logger log = LoggerFactory.getLogger("agent");

    private ConfiguredWatchesFactory() {}

    /**
     * Parses {@code watches} in order and logs any warnings.
     *
     * @throws StartException if a watch is invalid
     */
    static List<ConfiguredWatch> from(RuntimeConfig config) throws StartException {
        List<ConfiguredWatch> configured = new ArrayList<>();
        try {
            for (Map<String, Object> each : config.settings().get(ServiceKeys.WATCHES)) {
                configured.add(ConfiguredWatch.parse(each, log::warn));
            }
        } catch (WatchException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
        return configured;
    }
}
