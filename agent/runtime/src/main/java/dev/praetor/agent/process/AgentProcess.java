package dev.praetor.agent.process;

import dev.praetor.agent.AccessDefaults;
import dev.praetor.agent.Agent;
import dev.praetor.agent.HostContext;
import dev.praetor.agent.autoconfig.ClientEnrollment;
import dev.praetor.agent.config.ConfigException;
import dev.praetor.agent.config.ConfigLoader;
import dev.praetor.agent.config.ConfigSources;
import dev.praetor.agent.config.HostAddresses;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.doctor.RuntimeCheck;
import dev.praetor.agent.join.EnrolledIdentity;
import dev.praetor.agent.join.FirstStart;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.start.Banner;
import dev.praetor.agent.start.DataDirectory;
import dev.praetor.agent.start.FatalExit;
import dev.praetor.agent.start.Hangups;
import dev.praetor.agent.start.HeapGuard;
import dev.praetor.agent.start.HostId;
import dev.praetor.agent.start.Logs;
import dev.praetor.agent.start.NodeId;
import dev.praetor.agent.start.PidFile;
import dev.praetor.agent.start.ProcessLock;
import dev.praetor.agent.start.ReloadFile;
import dev.praetor.agent.start.ServiceManager;
import dev.praetor.agent.start.ShutdownMode;
import dev.praetor.agent.start.Signals;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.start.StartRules;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.base.JavaRuntime;
import dev.praetor.base.Platform;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.task.ParallelTasks;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.tls.ServerName;
import dev.praetor.base.tls.TlsException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Situation;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.ServerNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the agent process from loading its configuration to its exit code, including the banner, logs, PID file and
 * signals (cli.md sections 1.4 to 1.7). Runs once, on the thread that calls {@link #run}.
 */
public final class AgentProcess {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** The timeout for a graceful leave triggered by a signal (cli.md section 1.7). */
    private static final long LEAVE_SECONDS = 15;

    private static final Duration LAST_LINE_TIMEOUT = Duration.ofSeconds(5);

    private final ConfigSources sources;
    private final PrintStream out;
    private final OutputStream logStream;
    private final PrintStream errors;
    private final Hangups hangups = new Hangups();
    private final ServiceManager manager = ServiceManager.of(System.getenv());

    /**
     * The settings from {@code auto_config} or for the first start after {@code init}, as a JSON configuration file.
     */
    private volatile byte @Nullable [] clusterSettings;

    /**
     * Creates the process without starting it.
     *
     * @param out receives the banner; flushed before the first log line
     * @param logStream receives log lines
     * @param errors receives the metrics dump on SIGUSR1
     */
    public AgentProcess(ConfigSources sources, PrintStream out, OutputStream logStream, PrintStream errors) {
        this.sources = sources;
        this.out = out;
        this.logStream = logStream;
        this.errors = errors;
    }

    /**
     * Runs until a signal or a leave request stops the agent.
     *
     * @return the exit code
     * @throws StartException for errors before the banner, which the caller prints to standard error
     */
    public int run() throws StartException {
        ServerName.ignoreInServers();
        Preloader preloader = Preloader.start();
        hangups.install();
        RuntimeConfig config = load();
        if (config.node().server() && !config.node().devMode() && Platform.current() != Platform.UNIX) {
            throw new StartException(
                    "A server that stores its data on disk runs only on Linux. Use `agent -dev` or the container"
                            + " image.");
        }
        clusterSettings = FirstStart.settings(config);
        if (clusterSettings != null) {
            config = load();
        }
        preloader.awaitNetty();
        try (ProcessLock _ = ProcessLock.onDataDirectory(config.node().dataDirectory())) {
            return run(config);
        }
    }

    private int run(RuntimeConfig config) throws StartException {
        Logs logs = Logs.open(config.settings(), "consul", logStream);
        Path data = config.node().dataDirectory();
        boolean madeRoom = config.node().server() && data != null && ServerNode.makeRoom(data);
        String nodeId = nodeId(config);
        AgentTls tls = tls(config);
        if (!config.get(LogKeys.JSON)) {
            AccessDefaults access = new AccessDefaults(config);
            out.print(Banner.of(config, nodeId, access.aclsEnabled(), access.allowsByDefault()));
            out.flush();
        }
        logs.start();
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> Tasks.failed("uncaught", failure));
        String remedy = System.getProperty("praetor.cache.remedy");
        if (remedy != null) {
            LOG.atInfo()
                    .addKeyValue("command", remedy)
                    .log("Create the startup cache to start faster and use less memory");
        }
        OpenJars.keep();
        new Advice(new Situation(Set.of(), Set.of()))
                .findings(RuntimeCheck.of(config.node().name(), config.node().server(), JavaRuntime.current())).stream()
                        .filter(finding -> !finding.fix().isEmpty())
                        .forEach(finding ->
                                LOG.atWarn().addKeyValue("fix", finding.fix()).log(finding.message()));
        if (madeRoom) {
            LOG.warn("deleted the history journal, because the disk is nearly full and the Raft log needs the space");
        }
        config.warnings().forEach(LOG::warn);
        config.unimplemented().forEach(LOG::warn);
        ShutdownMode exit;
        try (PidFile _ = PidFile.write(config.get(NodeKeys.PID_FILE))) {
            exit = AgentTls.enrolls(config)
                    ? enrollAndServe(config, nodeId, tls, logs)
                    : serve(config, nodeId, tls, logs, _ -> {});
            while (exit.restart()) {
                exit = restart(nodeId, logs);
            }
        } catch (StartException e) {
            exit = failedStart(e.text());
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("Unexpected error");
            exit = ShutdownMode.failed(1, e.toString());
        }
        if (exit.reason().isEmpty()) {
            LOG.atInfo().addKeyValue("code", exit.code()).log("Exit code");
        } else {
            logs.endWithFailure(exit.code(), exit.reason());
            manager.failed(exit.reason());
        }
        logs.close();
        return exit.code();
    }

    /** Starts a server again with its current files, so that it verifies and repairs its Raft data. */
    private ShutdownMode restart(String nodeId, Logs logs) {
        try {
            clusterSettings = null;
            RuntimeConfig config = load();
            return serve(config, nodeId, tls(config), logs, _ -> {});
        } catch (StartException e) {
            return failedStart(e.text());
        }
    }

    private RuntimeConfig load() throws StartException {
        try {
            return ConfigLoader.load(sources, HostAddresses.ofThisMachine(), clusterSettings, new EnrolledIdentity());
        } catch (ConfigException e) {
            throw new StartException(e.text(), e.advice());
        }
    }

    private static AgentTls tls(RuntimeConfig config) throws StartException {
        try {
            return AgentTls.load(config);
        } catch (TlsException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }

    private String nodeId(RuntimeConfig config) throws StartException {
        String configured = config.node().id();
        if (!configured.isEmpty()) {
            NodeId.validate(configured);
        }
        String generated = !config.get(NodeKeys.DISABLE_HOST_NODE_ID)
                ? HostId.ofThisMachine()
                : UUID.randomUUID().toString();
        if (config.node().dataDirectory() == null) {
            return configured.isEmpty() ? generated : configured;
        }
        DataDirectory directory = DataDirectory.open(config.node().dataDirectory());
        if (config.node().server()) {
            directory.checkLastSeen(
                    System.currentTimeMillis() / 1000,
                    config.get(ServerKeys.SERVER_REJOIN_AGE_MAX),
                    GoDuration.format(config.get(ServerKeys.SERVER_REJOIN_AGE_MAX)));
        }
        return directory.nodeId(configured, generated);
    }

    /** Waits for a certificate and, with {@code auto_config}, for the rest of the configuration. */
    private ShutdownMode enrollAndServe(RuntimeConfig local, String nodeId, AgentTls tls, Logs logs) {
        try (ClientEnrollment enrollment = new ClientEnrollment(local, tls, Clock.SYSTEM)) {
            enrollment.enroll();
            clusterSettings = enrollment.configFile();
            RuntimeConfig config = load();
            tls.prepareReload(config).run();
            return serve(config, nodeId, tls, logs, agent -> agent.renew(enrollment));
        } catch (StartException | TlsException | RpcException e) {
            return failedStart(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ShutdownMode.now(1);
        }
    }

    private static ShutdownMode failedStart(String error) {
        LOG.atError().addKeyValue("error", error).log("Error starting agent");
        return ShutdownMode.failed(1, error);
    }

    private ShutdownMode serve(RuntimeConfig config, String nodeId, AgentTls tls, Logs logs, Consumer<Agent> started) {
        CompletableFuture<ShutdownMode> shutdown = new CompletableFuture<>();
        Reloads reloads = new Reloads(this::load, logs, manager, ReloadFile.open(System.getenv()), config.autoReload());
        Consumer<String> halt = reason -> halt(logs, reason);
        // The time limit for a shutdown must not stop the next agent.
        AtomicBoolean restarted = new AtomicBoolean();
        FatalExit fatal = FatalExit.of(shutdown, reason -> {
            if (!restarted.get()) {
                halt.accept(reason);
            }
        });
        HostContext host = HostContext.system(
                () -> Thread.startVirtualThread(manager::ready),
                () -> shutdown.complete(ShutdownMode.left()),
                reloads,
                fatal,
                LogSystem.current());
        Signals signals = Signals.install(config.settings(), shutdown);
        try (HeapGuard _ = HeapGuard.start(config.node(), halt)) {
            StartRules.check(config);
            Agent agent = Agent.start(config, nodeId, tls, host);
            started.accept(agent);
            reloads.begin(agent);
            hangups.deliverTo(reloads::onSignal);
            signals.started(() -> {
                errors.print(agent.metricsText());
                errors.flush();
            });
            ShutdownMode mode = await(shutdown, config);
            if (mode.restart()) {
                reloads.end();
                agent.close();
                restarted.set(true);
                return mode;
            }
            manager.stopping();
            ShutdownMode exit = depart(agent, mode);
            ParallelTasks.run(agent::close, () -> updateLastSeen(config, false));
            return exit;
        } catch (StartException e) {
            return failedStart(e.text());
        } finally {
            hangups.defer();
        }
    }

    /** Exits without a shutdown, for a full heap or a shutdown that hangs after a fatal error. */
    private static void halt(Logs logs, String reason) {
        try {
            // The log file may be on the disk that hangs.
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> logs.endWithFailure(FatalErrorHandler.EXIT_STATUS, reason))
                    .join(LAST_LINE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(FatalErrorHandler.EXIT_STATUS);
        }
    }

    /** Waits for shutdown, updating the server's last-seen time every hour. */
    private static ShutdownMode await(CompletableFuture<ShutdownMode> shutdown, RuntimeConfig config) {
        while (true) {
            try {
                return shutdown.get(1, TimeUnit.HOURS);
            } catch (TimeoutException e) {
                updateLastSeen(config, true);
            } catch (InterruptedException | ExecutionException e) {
                Thread.currentThread().interrupt();
                return ShutdownMode.now(1);
            }
        }
    }

    private static void updateLastSeen(RuntimeConfig config, boolean mayLower) {
        Path directory = config.node().dataDirectory();
        if (directory == null) {
            return;
        }
        try {
            long now = System.currentTimeMillis() / 1000;
            if (mayLower) {
                DataDirectory.open(directory).updateLastSeen(now);
            } else {
                DataDirectory.open(directory).advanceLastSeen(now);
            }
        } catch (StartException | IOException e) {
            LOG.atError().addKeyValue("error", e.getMessage()).log("failed to update server metadata");
        }
    }

    /** Runs the step before the stop, and returns how the process exits. */
    private static ShutdownMode depart(Agent agent, ShutdownMode mode) {
        return switch (mode.departure()) {
            case NONE -> mode.code() == 0 && agent.isRestarting() ? ShutdownMode.plannedRestart() : mode;
            case LEAVE -> leave(agent) ? mode : ShutdownMode.now(1);
            case STAY -> mode;
            case PLANNED_RESTART -> {
                try {
                    var _ = agent.announceRestart().awaitOutcome();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                yield mode;
            }
        };
    }

    /** Leaves gracefully and returns whether that finished in time. */
    private static boolean leave(Agent agent) {
        LOG.info("Gracefully shutting down agent...");
        CompletableFuture<Done> left = new CompletableFuture<>();
        agent.leave().whenDone(outcome -> left.complete(Done.DONE));
        try {
            left.get(LEAVE_SECONDS, TimeUnit.SECONDS);
            LOG.info("Graceful exit completed");
            return true;
        } catch (TimeoutException e) {
            LOG.info("Timeout on graceful leave. Exiting");
        } catch (ExecutionException e) {
            LOG.atError().addKeyValue("error", e.getMessage()).log("Error on leave");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
