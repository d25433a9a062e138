package dev.praetor.interop.agent;

import static java.util.Objects.requireNonNull;

import dev.praetor.build.Ports;
import dev.praetor.build.TestProcesses;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The process, ports and log of a Praetor or Consul agent, which it keeps across restarts. Subclasses add the settings
 * and the HTTP client that their suite needs. One thread starts and stops the agent, and any thread may inspect it.
 */
public abstract class AgentProcess implements AutoCloseable {

    /** Variables that would connect an agent to the developer's own cluster or service manager. */
    private static final String NOT_INHERITED = "CONSUL_.*|NOTIFY_SOCKET|WATCHDOG_.*";

    protected final Path logFile;
    private final Map<String, Integer> ports;
    private final Duration exitTimeout;
    private volatile @Nullable Process process;

    /**
     * @param logFile a file in the agent's working directory
     * @param ports the ports by their key in the {@code ports} block
     */
    protected AgentProcess(Path logFile, Map<String, Integer> ports, Duration exitTimeout) {
        this.logFile = logFile;
        this.ports = ports;
        this.exitTimeout = exitTimeout;
    }

    protected static Map<String, Integer> freePorts(String... kinds) {
        return Stream.of(kinds).collect(Collectors.toMap(kind -> kind, _ -> Ports.free()));
    }

    protected static List<String> prepend(List<String> flags, String... first) {
        return Stream.concat(Stream.of(first), flags.stream()).toList();
    }

    public final int port(String kind) {
        return requireNonNull(ports.get(kind), kind);
    }

    /** Formats each port's key and number, and joins the results with commas. */
    protected final String formatPorts(String format) {
        return ports.keySet().stream()
                .map(kind -> format.formatted(kind, port(kind)))
                .collect(Collectors.joining(", "));
    }

    /** Starts the agent and returns at once. The executable must replace itself with the agent, so that signals reach it. */
    protected final void startProcess(List<String> executable, List<String> flags, Map<String, String> environment) {
        List<String> command = new ArrayList<>(executable);
        command.add("agent");
        command.addAll(flags);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(logFile.getParent().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
        builder.environment().keySet().removeIf(name -> name.matches(NOT_INHERITED));
        // Disables Consul's update check, whatever its configuration says.
        builder.environment().put("CHECKPOINT_DISABLE", "1");
        builder.environment().putAll(environment);
        try {
            process = builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        TestProcesses.add(logFile, String.join(" ", command), this::isAlive, this::kill);
    }

    /** Returns the most recently started process. */
    public final Process process() {
        return requireNonNull(process, "the agent was never started");
    }

    public boolean isAlive() {
        return process != null && process().isAlive();
    }

    /** Returns the output of all starts so far. */
    public final String log() {
        try {
            return Files.exists(logFile) ? new String(Files.readAllBytes(logFile), StandardCharsets.UTF_8) : "";
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Sends a signal, such as {@code STOP}. */
    public final void signal(String name) {
        ExternalProgram.run(
                logFile.getParent(),
                Map.of(),
                "sh",
                "-c",
                "kill -s " + name + " " + process().pid());
    }

    /** Sends SIGKILL and waits for the exit. A test that was interrupted does not wait, and so kills all its agents. */
    public final void kill() {
        if (process != null
                && process().destroyForcibly().isAlive()
                && !Thread.currentThread().isInterrupted()) {
            awaitExit();
        }
    }

    /** Sends SIGTERM and returns the exit status. */
    public final int terminate() {
        process().destroy();
        return awaitExit();
    }

    /** Waits for the process to exit and returns its status. */
    public final int awaitExit() {
        try {
            if (!process().waitFor(exitTimeout)) {
                throw new IllegalStateException("the agent that writes " + logFile + " did not exit");
            }
            return process().exitValue();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Kills the agent. Idempotent. */
    @Override
    public void close() {
        kill();
    }
}
