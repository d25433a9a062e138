package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.client.KeySnapshot;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.Watch;
import dev.praetor.spring.LastKnownConfig.Copy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Watches the imported keys while the application runs. Thread-safe.
 *
 * <p>It keeps three versions of each import apart. The <em>received</em> keys are whatever Praetor sent last. They
 * become the <em>accepted</em> keys, which are in the environment, once a refresh with them has succeeded. A rejected
 * change is tried again with each later one, because a correction may be in another import. The keys that the
 * application <em>started with</em> are the only ones that all of its code has seen. So accepted keys enter the last
 * known copy only while none of their values waits for a restart.
 */
final class ConfigRefresher implements SmartLifecycle {

    private static final Log LOG = LogFactory.getLog(ConfigRefresher.class);
    private static final String REFRESH_EVENT = "org.springframework.cloud.context.environment.EnvironmentChangeEvent";

    private final ConfigurableApplicationContext context;
    private final PraetorClient client;
    private final boolean follows;
    private final LiveBindings bindings;
    private final ConfigReports reports;
    private final LastKnownFiles lastKnown;
    private final ImportLoader.Loaded startedWith;
    private final ApplicationListener<ApplicationEvent> listener = this::onEvent;
    private final AtomicLong applied = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();

    @GuardedBy("this")
    private final Map<String, Watch<KeySnapshot>> watches = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, KeySnapshot> received = new HashMap<>();

    /** In order of precedence. */
    @GuardedBy("this")
    private final Map<Import, ImportedProperties> accepted = new LinkedHashMap<>();

    /** The received keys that differ from the accepted ones. */
    @GuardedBy("this")
    private Map<Import, SortedMap<String, String>> invalid = Map.of();

    @GuardedBy("this")
    private String rejection = "";

    @GuardedBy("this")
    private final PendingRestart restart = new PendingRestart();

    @GuardedBy("this")
    private boolean started;

    @GuardedBy("this")
    private boolean retrying;

    private volatile boolean running;
    private volatile String problem = "";
    private volatile int pending;

    ConfigRefresher(
            ConfigurableApplicationContext context,
            PraetorClient client,
            PraetorProperties properties,
            LiveBindings bindings,
            ConfigReports reports) {
        this.context = context;
        this.client = client;
        this.follows = properties.config().refresh();
        this.bindings = bindings;
        this.reports = reports;
        this.lastKnown = new LastKnownFiles(properties.lastKnown(), LOG);
        this.startedWith = ImportLoader.Loaded.in(context);
        for (ImportedProperties each : startedWith.imports()) {
            accepted.put(each.location(), each);
        }
    }

    /** Starts before the web server, and stops after it. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public synchronized void start() {
        running = true;
        context.addApplicationListener(listener);
        startedWith.reads().stop(context.getEnvironment());
        if (follows) {
            openWatches();
            watches.forEach((prefix, watch) -> watch.onChange(snapshot -> onChange(prefix, watch)));
        }
    }

    @GuardedBy("this")
    private void openWatches() {
        for (Import location : accepted.keySet()) {
            watches.computeIfAbsent(
                    location.prefix(), prefix -> client.configuration(prefix).watchSnapshots());
        }
    }

    @Override
    public synchronized void stop() {
        running = false;
        watches.values().forEach(Watch::close);
        watches.clear();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private void onEvent(ApplicationEvent event) {
        if (event instanceof ApplicationStartedEvent start && context.equals(start.getApplicationContext())) {
            onStarted();
        } else if (!follows && event.getClass().getName().equals(REFRESH_EVENT) && !Thread.holdsLock(this)) {
            // Without watches, POST /actuator/refresh reads the keys. A change of our own causes this event too.
            catchUp();
        }
    }

    /** An application whose runner never returns is never ready, and still needs a copy. */
    private synchronized void onStarted() {
        started = true;
        lastKnown.save(Copy.VALIDATED, pending == 0 ? accepted.values() : startedWith.imports());
    }

    /** Reads the keys again and applies them before it returns. */
    synchronized void catchUp() {
        if (!running) {
            return;
        }
        stop();
        openWatches();
        try {
            Map<String, KeySnapshot> current = new HashMap<>();
            watches.forEach((prefix, watch) -> current.put(prefix, watch.current()));
            received.putAll(current);
            update();
        } catch (PraetorException unavailable) {
            // The watch logs this, and the accepted values stay.
        } finally {
            if (!follows) {
                stop();
            }
            start();
        }
    }

    private synchronized void onChange(String prefix, Watch<KeySnapshot> watch) {
        if (watch.equals(watches.get(prefix))) {
            // The value in the notification may be older than one that catchUp has applied.
            received.put(prefix, watch.current());
            update();
        }
    }

    @GuardedBy("this")
    private void update() {
        Map<Import, SortedMap<String, String>> changed = new LinkedHashMap<>();
        for (ImportedProperties each : accepted.values()) {
            KeySnapshot snapshot = received.get(each.location().prefix());
            SortedMap<String, String> keys =
                    snapshot == null ? null : each.location().select(snapshot.values());
            if (keys != null && !keys.equals(each.keys())) {
                changed.put(each.location(), keys);
            }
        }
        if (changed.isEmpty()) {
            clearProblem();
        } else if (!changed.equals(invalid) && !decide(changed)) {
            return;
        }
        if (follows) {
            report();
        }
    }

    /** Applies or rejects a change. Returns false if it must wait for another watch. */
    @GuardedBy("this")
    private boolean decide(Map<Import, SortedMap<String, String>> changed) {
        List<ImportedProperties> imports = new ArrayList<>();
        AppliedChange result;
        LayoutDeletion deletion = new LayoutDeletion(accepted.values(), changed);
        if (follows && mustWait(deletion)) {
            return false;
        }
        try {
            deletion.requireKeys();
            changed.forEach(
                    (location, keys) -> imports.add(ImportedProperties.of(location, keys, context.getEnvironment())));
            result = bindings.apply(imports);
        } catch (RuntimeException | LinkageError failure) {
            reject(
                    changed,
                    failure instanceof InvalidConfigException reason
                            ? reason
                            : InvalidConfigException.of("Checking the change", failure));
            return true;
        }
        accept(imports, result);
        return true;
    }

    /** A failed read says nothing about the change. No watch may fire again, so a timer repeats it. */
    @GuardedBy("this")
    private boolean mustWait(LayoutDeletion deletion) {
        try {
            return deletion.isIncomplete(client.keys());
        } catch (PraetorException unavailable) {
            if (!retrying) {
                retrying = true;
                LOG.warn("Cannot check a deletion of keys, retrying: " + unavailable.getMessage());
                CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, this::startThread)
                        .execute(this::retry);
            }
            return true;
        }
    }

    /** A refresh runs application code, which needs the application's class loader. */
    private void startThread(Runnable task) {
        Thread thread = new Thread(task, "praetor-config-retry");
        thread.setContextClassLoader(context.getClassLoader());
        thread.setDaemon(true);
        thread.start();
    }

    private synchronized void retry() {
        retrying = false;
        if (running) {
            update();
        }
    }

    @GuardedBy("this")
    private void accept(List<ImportedProperties> imports, AppliedChange result) {
        clearProblem();
        List<ImportedProperties> previous = new ArrayList<>();
        for (ImportedProperties each : imports) {
            previous.add(Objects.requireNonNull(accepted.put(each.location(), each)));
        }
        if (!result.change().names().isEmpty()) {
            announce(
                    result,
                    imports.stream().map(each -> each.location().prefix()).toList());
        }
        if (started && pending == 0) {
            lastKnown.save(Copy.VALIDATED, accepted.values());
        }
        for (int i = 0; i < imports.size(); i++) {
            Overrides.ofChange(previous.get(i), imports.get(i), context.getEnvironment())
                    .forEach(LOG::warn);
        }
    }

    @GuardedBy("this")
    private void reject(Map<Import, SortedMap<String, String>> changed, InvalidConfigException reason) {
        changed.forEach(lastKnown::suspect);
        invalid = changed;
        rejection = reason.summary();
        rejected.incrementAndGet();
        problem = String.valueOf(reason.getMessage());
        LOG.warn("Rejected a configuration change. " + problem + " The previous values apply until it is fixed.");
    }

    @GuardedBy("this")
    private void clearProblem() {
        invalid = Map.of();
        problem = "";
    }

    /** Records and logs which properties have taken effect. */
    @GuardedBy("this")
    private void announce(AppliedChange result, List<String> prefixes) {
        Set<String> names = result.change().names();
        Set<String> needingRestart =
                new HashSet<>(result.needingRestart(startedWith.reads().names()));
        applied.incrementAndGet();
        try {
            context.getBeanProvider(LiveProperties.class).forEach(each -> needingRestart.removeIf(each::isLive));
        } catch (RuntimeException failure) {
            LOG.warn("A LiveProperties bean failed, so its properties count as needing a restart.", failure);
        }
        restart.update(result.change(), needingRestart, prefixes);
        Set<String> waiting = Set.copyOf(restart.names());
        pending = waiting.size();
        List<String> inEffect =
                names.stream().filter(name -> !waiting.contains(name)).toList();
        if (!inEffect.isEmpty()) {
            LOG.info("Applied a configuration change to " + inEffect);
        }
        if (inEffect.size() < names.size()) {
            LOG.warn("Restart the application to apply the change to " + restart.names());
        }
    }

    @GuardedBy("this")
    private void report() {
        String reason = rejection;
        for (Map.Entry<String, KeySnapshot> each : received.entrySet()) {
            String prefix = each.getKey();
            long index = each.getValue().index();
            List<String> waiting = restart.names(prefix);
            if (invalid.keySet().stream().anyMatch(location -> location.prefix().equals(prefix))) {
                reports.report(prefix, reporter -> reporter.rejected(index, reason));
            } else if (!waiting.isEmpty()) {
                reports.report(prefix, reporter -> reporter.restartNeeded(index, String.join(", ", waiting)));
            } else {
                reports.report(prefix, reporter -> reporter.applied(index));
            }
        }
    }

    /** Returns why the latest change was rejected, or an empty string if it was not. */
    String problem() {
        return problem;
    }

    /** Returns the number of properties that wait for a restart. */
    int pending() {
        return pending;
    }

    long applied() {
        return applied.get();
    }

    long rejected() {
        return rejected.get();
    }
}
