package dev.praetor.agent.exec;

import dev.praetor.agent.config.NodeConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.base.Bytes;
import dev.praetor.base.file.FileModes;
import dev.praetor.base.go.GoExec;
import dev.praetor.base.process.ChildProcess;
import dev.praetor.base.process.ProcessStreams;
import dev.praetor.model.event.UserEvent;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.Router;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the jobs of {@code exec} on this node (semantics.md 8.3). As in Consul, a command keeps running when its caller
 * goes away. Thread-safe.
 */
public final class RemoteExec {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final int MAX_JOBS = 64;

    /** The exit code of a job that could not be started or lost output. */
    private static final int FAILED = 255;

    private static final Duration FLUSH_INTERVAL = Duration.ofMillis(250);

    private final Router router;
    private final NodeConfig node;
    private final Supplier<String> token;
    private final Executor threads;
    private final Semaphore slots = new Semaphore(MAX_JOBS);

    private RemoteExec(Router router, NodeConfig node, Supplier<String> token, Executor threads) {
        this.router = router;
        this.node = node;
        this.token = token;
        this.threads = threads;
    }

    /**
     * Starts accepting jobs if the configuration allows it.
     *
     * @param token supplies the agent token
     * @param threads runs each job on its own thread; interrupting it kills the command
     */
    public static void register(
            UserEvents events, RuntimeConfig config, Router router, Supplier<String> token, Executor threads) {
        if (!config.settings().get(NodeKeys.DISABLE_REMOTE_EXEC)) {
            events.onRemoteExec(new RemoteExec(router, config.node(), token, threads)::start);
        }
    }

    private void start(UserEvent event) {
        if (!slots.tryAcquire()) {
            LOG.atError()
                    .addKeyValue("event_id", event.id())
                    .addKeyValue("limit", MAX_JOBS)
                    .log("ignoring remote exec event, too many jobs are running");
            return;
        }
        threads.execute(() -> {
            try {
                handle(event);
            } catch (IOException | JsonException e) {
                LOG.atError()
                        .addKeyValue("event_id", event.id())
                        .addKeyValue("error", e.getMessage())
                        .log("remote exec job failed");
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            } finally {
                slots.release();
            }
        });
    }

    private void handle(UserEvent event) throws IOException, InterruptedException {
        Bytes payload = Objects.requireNonNullElse(event.payload(), Bytes.EMPTY);
        ExecEvent location = JsonReader.decode(payload.array(), ExecEventCodec.INSTANCE, JsonMode.LENIENT);
        JobKeys keys = new JobKeys(router, node.datacenter(), node.name(), token, location);
        Bytes job = keys.readJob();
        if (job == null) {
            LOG.atDebug().addKeyValue("event_id", event.id()).log("remote exec aborted, job spec missing");
            return;
        }
        ExecSpec spec = JsonReader.decode(job.array(), ExecSpecCodec.INSTANCE, JsonMode.LENIENT);
        keys.write("ack", new byte[0]);
        // The command line may hold secrets.
        LOG.atInfo().addKeyValue("event_id", event.id()).log("running remote exec job");
        JobOutput output = new JobOutput(keys);
        int exitCode;
        try {
            exitCode = run(spec, output);
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", e.getMessage()).log("failed to start remote exec job");
            exitCode = FAILED;
        }
        keys.write("exit", Integer.toString(exitCode).getBytes(StandardCharsets.US_ASCII));
    }

    private static int run(ExecSpec spec, JobOutput output) throws IOException, InterruptedException {
        Duration heartbeat = Duration.ofNanos(spec.heartbeatNanos());
        List<String> args = spec.args();
        if (args != null && !args.isEmpty()) {
            return run(args, heartbeat, output);
        }
        Bytes script = spec.script();
        if (script == null || script.isEmpty()) {
            return run(GoExec.shell(System.getenv(), spec.command()), heartbeat, output);
        }
        Path file = Files.createTempFile("rexec", "", FileModes.initial("rwx------"));
        try {
            Files.write(file, script.array());
            String quoted = "'" + file.toString().replace("'", "'\\''") + "'";
            return run(GoExec.shell(System.getenv(), quoted), heartbeat, output);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static int run(List<String> command, Duration heartbeat, JobOutput output)
            throws IOException, InterruptedException {
        try (ChildProcess process =
                ChildProcess.start(command, Map.of(), new ProcessStreams.Piped(new byte[0], output))) {
            Duration silence = Duration.ZERO;
            while (!process.awaitExit(FLUSH_INTERVAL)) {
                silence = output.flush() ? Duration.ZERO : silence.plus(FLUSH_INTERVAL);
                if (silence.isPositive() && silence.plus(FLUSH_INTERVAL).compareTo(heartbeat) >= 0) {
                    output.writeChunk();
                    silence = Duration.ZERO;
                }
            }
            int exitCode = process.await();
            output.flush();
            return output.hasFailed() ? FAILED : exitCode;
        }
    }
}
