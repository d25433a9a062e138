package dev.praetor.agent.check;

import dev.praetor.agent.local.CheckState;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckLog;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.CheckSettings;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.CheckUpdate;
import dev.praetor.check.Dialer;
import dev.praetor.check.DockerProber;
import dev.praetor.check.EarlyProbeLimit;
import dev.praetor.check.Handover;
import dev.praetor.check.NetworkProbers;
import dev.praetor.check.Probe;
import dev.praetor.check.Prober;
import dev.praetor.check.ScriptProber;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates check runners from definitions. Thread-safe if the random generator is. */
public final class CheckFactory {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final CheckSettings settings;
    private final NodeIdentity node;
    private final LocalState state;
    private final DefinitionStore store;
    private final Router router;
    private final Supplier<String> defaultToken;
    private final CheckResultWriter results;
    private final OverdueReporter delays;
    private final Timers timers;
    private final Clock clock;
    private final Executor executor;
    private final RandomGenerator random;
    private final Map<String, String> environment = System.getenv();
    private final ProxySettings proxies = ProxySettings.of(environment);
    private final @Nullable EarlyProbeLimit earlyProbes;
    private final AliasTriggers aliases;
    private final PortWatcher tcpPorts;
    private final PortWatcher udpPorts;

    /**
     * Creates a factory whose checks write to the given local state.
     *
     * @param defaultToken used in the RPCs of checks that have no token
     * @param executor runs blocking tasks, each on its own virtual thread
     */
    public CheckFactory(
            CheckSettings settings,
            NodeIdentity node,
            LocalState state,
            DefinitionStore store,
            Router router,
            Supplier<String> defaultToken,
            Supplier<String> agentToken,
            Timers timers,
            Clock clock,
            Executor executor,
            RandomGenerator random) {
        this.settings = settings;
        this.node = node;
        this.state = state;
        this.store = store;
        this.router = router;
        this.defaultToken = defaultToken;
        this.results = new CheckResultWriter(state, clock, settings.discardOutput());
        this.delays = new OverdueReporter(node, router, agentToken, timers, executor);
        this.timers = timers;
        this.clock = clock;
        this.executor = executor;
        this.random = random;
        this.earlyProbes = settings.earlyProbes() ? new EarlyProbeLimit(random, clock.nanoTime()) : null;
        this.aliases = new AliasTriggers(state);
        OwnAddresses own = new OwnAddresses(clock);
        this.tcpPorts = new PortWatcher(() -> new SockDiag(SockDiag.Protocol.TCP), own, timers, executor);
        this.udpPorts = new PortWatcher(() -> new SockDiag(SockDiag.Protocol.UDP), own, timers, executor);
    }

    int watchedChecks() {
        return tcpPorts.watched() + udpPorts.watched();
    }

    void stopWatchingPorts() {
        tcpPorts.close();
        udpPorts.close();
    }

    /** Sets whether to discard the output of future results. */
    void discardOutput(boolean discard) {
        results.discardOutput(discard);
    }

    /** Returns the runner for a check, or {@code null} if its type has none. */
    @Nullable
    RunningCheck create(LocalCheck check, @Nullable CheckState resumed, Handover earlier) {
        warnAboutShortDurations(check);
        Probe probe = check.type().probe();
        int maximum = settings.outputMaximum(probe);
        return switch (CheckKind.running(probe)) {
            case TTL -> new TtlCheck(check, resumed, maximum, results, timers, clock, this::persist);
            case ALIAS -> alias(check);
            case HTTP, GRPC, TCP, UDP, H2PING, POSTGRESQL, SCRIPT, DOCKER -> periodic(check, resumed, earlier, maximum);
            case OS_SERVICE, MAINTENANCE -> null;
        };
    }

    /** Returns a placeholder for a check that is not allowed to run. */
    RunningCheck rejected(LocalCheck check, String reason) {
        return new DisallowedCheck(check, reason, results);
    }

    private RunningCheck alias(LocalCheck check) {
        if (LocalAlias.isLocalAlias(check)) {
            return new LocalAlias(check, state, aliases, results, executor);
        }
        return new RemoteAlias(check, router, defaultToken, node.datacenter(), results, clock, timers, random);
    }

    private RunningCheck periodic(LocalCheck check, @Nullable CheckState resumed, Handover earlier, int maximum) {
        Probe probe = check.type().probe();
        CheckKind kind = CheckKind.running(probe);
        PortWatcher.Watch port = (kind == CheckKind.UDP ? udpPorts : tcpPorts).newWatch();
        NetworkProbers network = new NetworkProbers(timers, new Dialer(settings.tls(), proxies, port, () -> {}));
        BiFunction<CheckType, CheckLog, Prober> probers = (defined, checkLog) -> switch (kind) {
            case HTTP, GRPC -> new ExposableProber(check, state, type -> network.create(type, maximum, checkLog));
            case SCRIPT -> new ScriptProber(probe, maximum, checkLog);
            case DOCKER -> new DockerProber(probe, maximum, timers, environment, checkLog);
            default -> network.create(defined, maximum, checkLog);
        };
        String lastStatus = resumed == null ? check.check().status() : resumed.status();
        Consumer<CheckUpdate> updates = update -> results.report(check, update);
        return new PeriodicCheck(
                check,
                schedule(check, resumed, earlier),
                probers.apply(check.type(), new CheckLog(check.id())),
                () -> probers.apply(
                                CheckTypeBuilder.from(check.type())
                                        .probe(probe.early())
                                        .build(),
                                CheckLog.SILENT)
                        .probe(),
                port,
                probe.needsHealthMemory()
                        ? updates.andThen(new HealthMemory(check.id(), lastStatus, this::persist))
                        : updates,
                delays,
                timers,
                clock,
                executor);
    }

    private CheckSchedule schedule(LocalCheck check, @Nullable CheckState resumed, Handover earlier) {
        Probe probe = check.type().probe();
        String status = check.check().status();
        if (resumed != null && resumed.status().equals(status)) {
            return CheckSchedule.resumed(probe, status, earlyProbes, random, clock.nanoTime());
        }
        return CheckSchedule.onAgent(
                probe,
                status,
                check.suspicion(),
                resumed == null ? earlier : Handover.WARMED_UP,
                earlyProbes,
                random,
                clock.nanoTime());
    }

    private void persist(CheckState saved) {
        store.write(List.of(new StoreChange.PutState(saved))).whenDone(outcome -> {});
    }

    private void warnAboutShortDurations(LocalCheck check) {
        Probe probe = check.type().probe();
        if (CheckKind.running(probe).isProbe() && probe.interval().compareTo(CheckSchedule.MINIMUM_INTERVAL) < 0) {
            warn(check, "check has interval below minimum", CheckSchedule.MINIMUM_INTERVAL);
        }
        Duration minimum = settings.deregisterIntervalMinimum();
        if (probe.deregisterCriticalServiceAfter().isPositive()
                && probe.deregisterCriticalServiceAfter().compareTo(minimum) < 0) {
            warn(check, "check has deregister interval below minimum", minimum);
        }
    }

    private static void warn(LocalCheck check, String message, Duration minimum) {
        LOG.atWarn()
                .addKeyValue("check", check.id())
                .addKeyValue("minimum_interval", GoDuration.format(minimum))
                .log(message);
    }
}
