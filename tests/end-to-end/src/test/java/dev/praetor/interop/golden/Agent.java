package dev.praetor.interop.golden;

import dev.praetor.interop.agent.AgentProcess;
import dev.praetor.interop.warm.WarmAgents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A restartable agent in a scenario. Owned by {@link Agents}. */
final class Agent extends AgentProcess {

    private static final long START_NANOS = 40_000_000_000L;

    private final Path executable;
    private final AgentSettings settings;
    private final Map<String, String> environment;
    private final @Nullable WarmAgents pool;
    private volatile WarmAgents.@Nullable Running warm;

    /**
     * Creates the agent without starting it. Its files go in {@code directory}.
     *
     * @param pool runs the agent, or {@code null} to start a process
     */
    Agent(
            Path executable,
            Path directory,
            AgentSettings settings,
            Map<String, String> environment,
            @Nullable WarmAgents pool) {
        // Scenarios refer to the first agent's log by this name.
        super(
                directory.resolve(settings.name().equals(Agents.FIRST) ? "log" : settings.name() + ".log"),
                settings.ports(),
                Duration.ofSeconds(20));
        this.pool = pool;
        this.executable = executable;
        this.settings = settings;
        this.environment = environment;
    }

    /** Starts the agent. If {@code ready} is set, waits until the agent has a leader and appears in the catalog. */
    void start(boolean ready) throws IOException, InterruptedException {
        Files.writeString(settings.file(), Json.write(settings.values()));
        List<String> flags = new ArrayList<>(settings.persistent() ? List.of() : List.of("-dev"));
        flags.addAll(List.of("-config-file", settings.file().toString()));
        if (pool == null) {
            startProcess(List.of(executable.toString()), flags, environment);
        } else {
            flags.addFirst("agent");
            warm = pool.start(flags, logFile);
        }
        if (ready) {
            awaitReady();
        }
    }

    @Override
    public boolean isAlive() {
        WarmAgents.Running running = warm;
        return running == null ? super.isAlive() : !running.status().isDone();
    }

    private void awaitReady() throws IOException, InterruptedException {
        long end = System.nanoTime() + START_NANOS;
        while (!isReady()) {
            if (!isAlive() || System.nanoTime() > end) {
                close();
                throw new IOException("the agent " + settings.name() + " did not start");
            }
            Thread.sleep(50);
        }
    }

    private boolean isReady() {
        String filter = settings.name().equals(Agents.FIRST) ? "" : "?filter=Node==%22" + settings.name() + "%22";
        try {
            String nodes = send("GET", "/v1/catalog/nodes" + filter, authHeaders(), null)
                    .text();
            boolean listed = nodes.contains("wan_ipv4")
                    || settings.values().containsKey("acl")
                            && settings.token() == null
                            && nodes.strip().equals("[]");
            return listed
                    && send("GET", "/v1/status/leader", Map.of(), null).text().contains(":");
        } catch (IOException e) {
            return false;
        }
    }

    RawHttp.Response send(String method, String target, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        return RawHttp.send(port("http"), method, target, headers, body);
    }

    /** Returns headers with the scenario's management token, if it configures one. */
    Map<String, String> authHeaders() {
        String token = settings.token();
        return token == null ? Map.of() : Map.of("X-Consul-Token", token);
    }

    /** Kills the process, or stops a warm agent. Idempotent. */
    @Override
    public void close() {
        WarmAgents.Running running = warm;
        warm = null;
        if (running != null) {
            running.stop();
        }
        kill();
    }
}
