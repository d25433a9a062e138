package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.event.Level;

/**
 * Runs a command in a Docker container and interprets its exit code like a script's. After a timeout the command keeps
 * running, because the Docker API cannot stop it.
 */
public final class DockerProber implements Prober {

    private final String container;
    private final List<String> command;
    private final Duration timeout;
    private final int outputMaximum;
    private final Timers timers;
    private final Map<String, String> environment;
    private final CheckLog log;

    /**
     * @param environment supplies {@code DOCKER_HOST}
     */
    public DockerProber(Probe probe, int outputMaximum, Timers timers, Map<String, String> environment, CheckLog log) {
        this.container = probe.dockerContainerId();
        this.command = probe.scriptArgs() == null ? List.of() : List.copyOf(probe.scriptArgs());
        this.timeout = probe.effectiveTimeout();
        this.outputMaximum = outputMaximum;
        this.timers = timers;
        this.environment = environment;
        this.log = log;
    }

    @Override
    public CheckResult probe() {
        try (Deadline deadline = new Deadline(timers, timeout)) {
            try {
                DockerEngine engine = new DockerEngine(DockerHost.of(environment), deadline);
                String id = engine.create(container, command);
                String output = engine.start(container, id, outputMaximum);
                if (deadline.isExpired()) {
                    return ScriptProber.timedOut(timeout, output);
                }
                log.write(Level.TRACE, "Check output", "output", output);
                return ScriptProber.toResult(engine.exitCode(container, id), output);
            } catch (IOException cause) {
                String reason = String.valueOf(cause.getMessage());
                log.write(Level.DEBUG, "Check failed", "error", reason);
                return deadline.isExpired() ? ScriptProber.timedOut(timeout, "") : CheckResult.critical(reason);
            }
        }
    }
}
