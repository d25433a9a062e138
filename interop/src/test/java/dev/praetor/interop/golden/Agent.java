package dev.praetor.interop.golden;

import dev.praetor.interop.warm.WarmAgents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A restartable agent in a scenario. Owned by {@link Agents}. */
final class Agent implements AutoCloseable {

    private static final long START_NANOS = 40_000_000_000L;
    private static final int EXIT_TIMEOUT_SECONDS = 20;

    private final Path executable;
    private final Path directory;
    private final AgentSettings settings;
    private final Map<String, String> environment;
    private final @Nullable WarmAgents pool;
    private BooleanSupplier alive = () -> false;
    private Runnable stop = () -> {};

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
        this.pool = pool;
        this.executable = executable;
        this.directory = directory;
        this.settings = settings;
        this.environment = environment;
    }

    /** Starts the agent. If {@code ready} is set, waits until the agent has a leader and appears in the catalog. */
    void start(boolean ready) throws IOException, InterruptedException {
        Files.writeString(settings.file(), Json.write(settings.values()));
        List<String> arguments = new ArrayList<>(List.of("agent"));
        if (!settings.persistent()) {
            arguments.add("-dev");
        }
        arguments.addAll(List.of("-config-file", settings.file().toString()));
        if (pool == null) {
            startProcess(arguments);
        } else {
            WarmAgents.Running running = pool.start(arguments, log());
            alive = () -> !running.status().isDone();
            stop = running::stop;
        }
        if (!ready) {
            return;
        }
        try {
            awaitReady();
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void startProcess(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(executable.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().putAll(environment);
        Process process = builder.start();
        alive = process::isAlive;
        stop = () -> process.destroyForcibly()
                .onExit()
                .orTimeout(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private Path log() {
        // Scenarios refer to the first agent's log by this name.
        return directory.resolve(settings.name().equals(Agents.FIRST) ? "log" : settings.name() + ".log");
    }

    private void awaitReady() throws IOException, InterruptedException {
        long end = System.nanoTime() + START_NANOS;
        while (!isReady()) {
            if (!alive.getAsBoolean() || System.nanoTime() > end) {
                close();
                throw new IOException("the agent " + settings.name() + " did not start:\n" + Files.readString(log()));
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

    int port(String name) {
        return Objects.requireNonNull(settings.ports().get(name), name);
    }

    /** Kills the process, or stops a warm agent. Idempotent. */
    @Override
    public void close() {
        Runnable once = stop;
        stop = () -> {};
        once.run();
    }
}
