package dev.praetor.agent.start;

import dev.praetor.agent.Agent;
import dev.praetor.agent.config.AutoReload;
import dev.praetor.agent.config.RestartSettings;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.handler.agent.Reload;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the configuration again and has the agent apply it: for clients, for SIGHUP and, with {@code auto_reload_config}, when files change (config.md
 * section 9). One reload at a time: this object's lock orders them.
 */
final class Reloads implements Reload.Action {

    private static final Logger log = LoggerFactory.getLogger("agent");

    /** Between two looks at the files; a change is applied after one to two of them. */
    private static final Duration LOOK = Duration.ofMillis(500);

    /** Reads the configuration from its sources. */
    interface Loader {

        RuntimeConfig load() throws StartException;
    }

    private final Loader loader;
    private final Logs logs;
    private final ServiceManager manager;
    private AutoReload autoReload;
    private FileWatch files;
    private @Nullable Agent agent;
    private volatile List<String> awaitingRestart = List.of();

    /**
     * Makes it, before the agent starts.
     *
     * @param watched whether it reloads by itself when files change, until a reload says otherwise
     */
    Reloads(Loader loader, Logs logs, ServiceManager manager, AutoReload watched) {
        this.loader = loader;
        this.logs = logs;
        this.manager = manager;
        this.autoReload = watched;
        this.files = watchOf(watched);
    }

    /** The agent runs: from now on it can reload. */
    synchronized void begin(Agent started) {
        agent = started;
        watchFiles();
    }

    private FileWatch watchOf(AutoReload watched) {
        return new FileWatch(() -> FileMarks.of(watched.enabled() ? watched.files() : List.of()));
    }

    private void watchFiles() {
        if (autoReload.enabled()) {
            FileWatch watched = files;
            Thread.ofVirtual().name("config-watch").start(() -> watch(watched));
        }
    }

    /** Reloads after each change of files, until the configuration asks for other files or for none. */
    private void watch(FileWatch watched) {
        try {
            while (isCurrent(watched)) {
                if (watched.changed()) {
                    log.info("Configuration files changed, reloading");
                    onSignal();
                }
                Thread.sleep(LOOK);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean isCurrent(FileWatch watched) {
        return files == watched;
    }

    private void autoReload(AutoReload changed) {
        if (!changed.equals(autoReload)) {
            autoReload = changed;
            files = watchOf(changed);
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
        try {
            RuntimeConfig changed = loader.load();
            changed.warnings().forEach(log::warn);
            changed.unbuilt().forEach(log::warn);
            running.reload(changed);
            autoReload(changed.autoReload());
            awaitingRestart = RestartSettings.changed(running.startupConfig(), changed);
            if (!awaitingRestart.isEmpty()) {
                log.atWarn()
                        .addKeyValue("settings", String.join(", ", awaitingRestart))
                        .log("Changed settings take effect only after a restart");
            }
            level(changed.logging().level());
        } catch (StartException e) {
            throw new IllegalArgumentException(e.text(), e);
        } finally {
            manager.ready();
        }
    }

    @Override
    public List<String> awaitingRestart() {
        return awaitingRestart;
    }

    /** A level that there is not leaves the present one, with a warning. */
    private void level(String name) {
        try {
            logs.level(name);
        } catch (StartException e) {
            log.atWarn().addKeyValue("level", name).log("Invalid log level in new configuration");
        }
    }

    /** As {@link #reload}; a fault goes to the log, as nobody waits for an answer. */
    void onSignal() {
        try {
            reload();
        } catch (IllegalArgumentException | IllegalStateException e) {
            log.atError().addKeyValue("error", e.getMessage()).log("Reload config failed");
        }
    }
}
