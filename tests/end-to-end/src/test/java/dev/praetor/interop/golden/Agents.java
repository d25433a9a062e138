package dev.praetor.interop.golden;

import dev.praetor.build.Ports;
import dev.praetor.interop.warm.WarmAgents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The agents of one scenario. The first is named {@code golden}, and steps may start more. Their ports are available as
 * variables: {@code http} for the first agent, {@code east_http} for an agent named {@code east}. Owned by one replay.
 */
final class Agents implements AutoCloseable {

    static final String FIRST = "golden";

    private final Path executable;
    private final Path directory;
    private final Map<String, String> environment;
    private final Transcript transcript;
    private final @Nullable WarmAgents pool;
    private final Variables variables;
    private final Map<String, Agent> agents = new LinkedHashMap<>();

    /**
     * Creates an empty set of agents with {@code directory} as its private scratch directory.
     *
     * @param pool runs the agents, or {@code null} to start a process for each
     */
    Agents(
            Path executable,
            Path directory,
            Map<String, String> environment,
            Transcript transcript,
            @Nullable WarmAgents pool) {
        this.pool = pool;
        this.executable = executable;
        this.directory = directory;
        this.environment = environment;
        this.transcript = transcript;
        this.variables = new Variables(new LinkedHashMap<>(), directory.toString());
    }

    /**
     * Starts a new agent, or restarts a stopped agent with its previous settings.
     *
     * @param configuration overrides the defaults; used only on the first start
     * @param ready whether to wait until the agent has a leader and appears in the catalog
     */
    void start(String name, @Nullable Object configuration, boolean ready) throws IOException, InterruptedException {
        Agent agent = agents.get(name);
        if (agent == null) {
            Map<String, Integer> ports = new LinkedHashMap<>();
            AgentSettings.PORTS.forEach(port -> ports.put(port, freePort()));
            ports.forEach(
                    (port, number) -> variables.ports().put(name.equals(FIRST) ? port : name + "_" + port, number));
            AgentSettings settings =
                    AgentSettings.of(name, agents.size(), ports, variables.expand(configuration), directory);
            if (transcript.wakesBlockingQueries()) {
                settings.values().putIfAbsent("telemetry", Map.of("prometheus_retention_time", "60s"));
            }
            if (transcript.text().contains("retry_join_wan")) {
                settings.extendWanSuspicion();
            }
            agent = new Agent(executable, directory, settings, environment, pool);
            agents.put(name, agent);
        }
        agent.start(ready);
    }

    /** The agents' ports are masked in responses, so a port must differ from every number in the transcript. */
    private int freePort() {
        int port = Ports.free();
        return transcript.text().contains(Integer.toString(port)) ? freePort() : port;
    }

    /** Kills an agent without a graceful leave. */
    void stop(String name) {
        Objects.requireNonNull(agents.get(name), name).close();
    }

    /** Returns the agent that a step targets. */
    Agent of(Map<String, @Nullable Object> step) {
        String name = String.valueOf(step.getOrDefault("at", FIRST));
        return Objects.requireNonNull(agents.get(name), name);
    }

    List<Agent> all() {
        return List.copyOf(agents.values());
    }

    Variables variables() {
        return variables;
    }

    Path directory() {
        return directory;
    }

    @Override
    public void close() {
        agents.values().forEach(Agent::close);
    }
}
