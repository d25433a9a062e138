package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.http.InternalCalls;
import dev.praetor.agent.http.LiveSettings;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.watch.AgentWatches;
import dev.praetor.agent.watch.ConfiguredWatch;
import dev.praetor.agent.watch.WatchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the watches defined in the configuration. */
final class WatchModule {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private WatchModule() {}

    static void install(AgentContext agent, LiveSettings settings) {
        AgentWatches watches =
                new AgentWatches(new InternalCalls(agent.routes, settings), agent.tokens::ofRequests, agent.timers);
        List<ConfiguredWatch> initial = new ArrayList<>();
        agent.lifecycle.onStart(Start.PREPARE, () -> initial.addAll(parse(agent.config, "")));
        agent.lifecycle.onStart(Start.WATCH, () -> watches.replace(initial));
        agent.lifecycle.onValidatedReload(changed -> {
            List<ConfiguredWatch> configured = parse(changed, "Failed reloading watches: ");
            return () -> watches.replace(configured);
        });
        agent.lifecycle.onStop(Stop.JOBS, watches::close);
    }

    private static List<ConfiguredWatch> parse(RuntimeConfig config, String errorPrefix) throws StartException {
        List<ConfiguredWatch> configured = new ArrayList<>();
        try {
            for (Map<String, Object> each : config.settings().get(ServiceKeys.WATCHES)) {
                configured.add(ConfiguredWatch.parse(each, LOG::warn));
            }
        } catch (WatchException e) {
            throw new StartException(errorPrefix + e.getMessage());
        }
        return configured;
    }
}
