package dev.praetor.agent.check;

import dev.praetor.agent.local.CheckState;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckLog;
import dev.praetor.check.CheckSettings;
import dev.praetor.check.CheckType;
import dev.praetor.check.Dialer;
import dev.praetor.check.DockerProber;
import dev.praetor.check.NetworkProbers;
import dev.praetor.check.Probe;
import dev.praetor.check.Prober;
import dev.praetor.check.ScriptProber;
import dev.praetor.check.Thresholds;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates check runners from definitions. Thread-safe if the random generator is. */
public final class CheckFactory {

    private static final Logger log = LoggerFactory.getLogger("agent");
    private static final Duration MINIMUM_INTERVAL = Duration.ofSeconds(1);

    /** The time over which resumed checks spread their first probes. */
    private static final Duration RESUME_SPREAD = Duration.ofSeconds(1);

    private final CheckSettings settings;
    private final NodeIdentity node;
    private final LocalState state;
    private final DefinitionStore store;
    private final Router router;
    private final Supplier<String> defaultToken;
    private final CheckResultWriter results;
    private final Timers timers;
    private final Clock clock;
    private final Executor executor;
    private final RandomGenerator random;
    private final Map<String, String> environment = System.getenv();
    private final NetworkProbers network;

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
        this.timers = timers;
        this.clock = clock;
        this.executor = executor;
        this.random = random;
        this.network = new NetworkProbers(timers, new Dialer(settings.tls(), ProxySettings.of(environment)));
    }

    /** Sets whether to discard the output of future results. */
    void discardOutput(boolean discard) {
        results.discardOutput(discard);
    }

    /** Returns the runner for a check, or {@code null} if its type has none. */
    @Nullable
    RunningCheck create(LocalCheck check, @Nullable CheckState resumed) {
        warnAboutShortDurations(check);
        Probe probe = check.type().probe();
        int maximum = settings.outputMaximum(probe);
        CheckLog checkLog = new CheckLog(check.id());
        return switch (CheckKind.running(probe)) {
            case TTL ->
                new TtlCheck(check, resumed, maximum, results, timers, clock, saved -> persist(check.origin(), saved));
            case ALIAS -> alias(check);
            case HTTP, GRPC -> exposable(check, resumed, type -> network.create(type, maximum, checkLog));
            case TCP, UDP, H2PING, POSTGRESQL ->
                periodic(check, resumed, network.create(check.type(), maximum, checkLog));
            case SCRIPT -> periodic(check, resumed, new ScriptProber(probe, maximum, checkLog));
            case DOCKER -> periodic(check, resumed, new DockerProber(probe, maximum, timers, environment, checkLog));
            case OS_SERVICE, MAINTENANCE -> null;
        };
    }

    /** Returns a placeholder for a check that is not allowed to run. */
    RunningCheck rejected(LocalCheck check, String reason) {
        return new DisallowedCheck(check, reason, results);
    }

    private RunningCheck alias(LocalCheck check) {
        String aliasNode = check.type().probe().aliasNode();
        if (aliasNode.isEmpty() || aliasNode.equalsIgnoreCase(node.name())) {
            return new LocalAlias(check, state, results, executor);
        }
        return new RemoteAlias(check, router, defaultToken, node.datacenter(), results, clock, timers, random);
    }

    private RunningCheck exposable(
            LocalCheck check, @Nullable CheckState resumed, Function<CheckType, Prober> probers) {
        return periodic(check, resumed, new ExposableProber(check, state, probers));
    }

    private RunningCheck periodic(LocalCheck check, @Nullable CheckState resumed, Prober prober) {
        Duration interval = max(check.type().probe().interval(), MINIMUM_INTERVAL);
        Duration first = Duration.ofNanos(random.nextLong((resumed == null ? interval : RESUME_SPREAD).toNanos()));
        Thresholds thresholds = Thresholds.resuming(check.type().probe(), resumed == null ? "" : resumed.status());
        return new PeriodicCheck(check, interval, first, prober, thresholds, results, timers, executor);
    }

    private void persist(Origin origin, CheckState saved) {
        if (origin == Origin.API) {
            store.write(List.of(new StoreChange.PutState(saved))).whenDone(outcome -> {});
        }
    }

    private void warnAboutShortDurations(LocalCheck check) {
        Probe probe = check.type().probe();
        if (CheckKind.running(probe).isProbe() && probe.interval().compareTo(MINIMUM_INTERVAL) < 0) {
            warn(check, "check has interval below minimum", MINIMUM_INTERVAL);
        }
        Duration minimum = settings.deregisterIntervalMinimum();
        if (probe.deregisterCriticalServiceAfter().isPositive()
                && probe.deregisterCriticalServiceAfter().compareTo(minimum) < 0) {
            warn(check, "check has deregister interval below minimum", minimum);
        }
    }

    private static void warn(LocalCheck check, String message, Duration minimum) {
        log.atWarn()
                .addKeyValue("check", check.id())
                .addKeyValue("minimum_interval", GoDuration.format(minimum))
                .log(message);
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }
}
