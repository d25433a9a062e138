package dev.praetor.agent.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.Agent;
import dev.praetor.agent.config.AutoReload;
import dev.praetor.agent.config.RestartSettings;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.LogKeys;
import dev.praetor.agent.http.handler.agent.Reload;
import dev.praetor.agent.start.FileFingerprints;
import dev.praetor.agent.start.FileWatch;
import dev.praetor.agent.start.Logs;
import dev.praetor.agent.start.ReloadFile;
import dev.praetor.agent.start.ServiceManager;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.start.StartRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the configuration on an API request, on SIGHUP and, with {@code auto_reload_config}, when files change
 * (config.md section 9). This object's lock serializes reloads.
 */
final class Reloads implements Reload.Action {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** The file polling interval. A change is applied after one to two intervals. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Reads the configuration from its sources. */
    interface Loader {

        RuntimeConfig load() throws StartException;
    }

    private final Loader loader;
    private final Logs logs;
    private final ServiceManager manager;

    @GuardedBy("this")
    private final ReloadFile result;

    @GuardedBy("this")
    private AutoReload autoReload;

    @GuardedBy("this")
    private FileWatch files;

    @GuardedBy("this")
    private @Nullable Agent agent;

    private volatile List<String> warnings = List.of();

    /**
     * @param watched the initial auto-reload settings
     */
    Reloads(Loader loader, Logs logs, ServiceManager manager, ReloadFile result, AutoReload watched) {
        this.loader = loader;
        this.logs = logs;
        this.manager = manager;
        this.result = result;
        this.autoReload = watched;
        this.files = newFileWatch(watched);
    }

    /** Enables reloads once the agent is running. */
    synchronized void begin(Agent started) {
        agent = started;
        watchFiles();
    }

    /** Disables reloads, and releases the agent. */
    synchronized void end() {
        agent = null;
    }

    private FileWatch newFileWatch(AutoReload watched) {
        return new FileWatch(() -> FileFingerprints.of(watched.enabled() ? watched.files() : List.of()));
    }

    @GuardedBy("this")
    private void watchFiles() {
        if (autoReload.enabled()) {
            FileWatch watched = files;
            Thread.ofVirtual().name("config-watch").start(() -> watch(watched));
        }
    }

    /** Reloads after each file change, until this watch is replaced. */
    private void watch(FileWatch watched) {
        try {
            while (isCurrent(watched)) {
                if (watched.changed()) {
                    LOG.info("Configuration files changed, reloading");
                    onSignal();
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean isCurrent(FileWatch watched) {
        return agent != null && files == watched;
    }

    @GuardedBy("this")
    private void autoReload(AutoReload changed) {
        if (!changed.equals(autoReload)) {
            autoReload = changed;
            files = newFileWatch(changed);
            watchFiles();
        }
    }

    @Override
    public synchronized void reload() {
        Agent running = agent;
        if (running == null) {
            throw new IllegalStateException("cannot reload before agent started");
        }
        manager.reloading();
        String error = "unexpected error";
        try {
            RuntimeConfig changed = loader.load();
            changed.warnings().forEach(LOG::warn);
            changed.unimplemented().forEach(LOG::warn);
            StartRules.checkSettings(changed);
            running.reload(changed);
            autoReload(changed.autoReload());
            warnings = warnAboutUnapplied(running.startupConfig(), changed);
            logs.level(changed.get(LogKeys.LEVEL));
            error = null;
        } catch (StartException e) {
            error = e.text();
            throw new IllegalArgumentException(e.advice().isEmpty() ? e.text() : e.text() + "\n" + e.advice(), e);
        } finally {
            manager.reloaded(error);
        }
    }

    @Override
    public List<String> warnings() {
        return warnings;
    }

    private static List<String> warnAboutUnapplied(RuntimeConfig started, RuntimeConfig changed) {
        List<String> found = new ArrayList<>();
        String restart = String.join(", ", RestartSettings.changed(started, changed));
        if (!restart.isEmpty()) {
            LOG.atWarn().addKeyValue("settings", restart).log("Changed settings take effect only after a restart");
            found.add("these changed settings take effect only after a restart: " + restart);
        }
        String seeds = String.join(", ", RestartSettings.changedSeeds(started, changed));
        if (!seeds.isEmpty()) {
            LOG.atWarn().addKeyValue("settings", seeds).log("Changed settings only seed a new cluster");
            found.add("these changed settings only seed a new cluster: " + seeds);
        }
        return found;
    }

    /** Like {@link #reload}, but logs errors instead of throwing them. */
    synchronized void onSignal() {
        result.report(this::tryReload);
    }

    private boolean tryReload() {
        try {
            reload();
            return true;
        } catch (IllegalArgumentException | IllegalStateException e) {
            LOG.atError().addKeyValue("error", e.getMessage()).log("Reload config failed");
            return false;
        }
    }
}
