package dev.praetor.agent;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.start.StartException;
import dev.praetor.base.task.ParallelTasks;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start, reload and stop actions that an agent's features register. Stages run in declaration order, and the actions
 * of a stage in registration order. Used only by the agent's owner.
 */
final class Lifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** The core starts in the background, and is available from {@code CORE} on. */
    enum Start {
        PREPARE,
        LISTEN,
        DEFINITIONS,
        CORE,
        SYNC,
        /** The local state is complete, so clients may see and change it. */
        SERVE,
        WATCH,
        JOIN
    }

    /** {@code SERVICES} and {@code TRANSPORTS} wait for files, threads and sockets, so their actions run in parallel. */
    enum Stop {
        /** Everything still works, so requests can finish. */
        DRAIN,
        LISTEN,
        JOBS,
        CACHES,
        SERVICES,
        ANNOUNCE,
        TRANSPORTS,
        AUDIT,
        RUNTIME
    }

    @FunctionalInterface
    interface Starter {
        void start() throws StartException;
    }

    @FunctionalInterface
    interface Reloader {
        /** Validates a configuration, and returns the action that applies it. */
        Runnable prepare(RuntimeConfig changed) throws StartException;
    }

    private final Map<Start, List<Starter>> starters = new EnumMap<>(Start.class);
    private final Map<Stop, List<Runnable>> stoppers = new EnumMap<>(Stop.class);
    private final List<Reloader> reloaders = new ArrayList<>();
    private Reloader lastReloader = _ -> () -> {};

    void onStart(Start stage, Starter action) {
        starters.computeIfAbsent(stage, _ -> new ArrayList<>()).add(action);
    }

    /** The action must be idempotent. It also runs if startup fails, even before the feature has started. */
    void onStop(Stop stage, Runnable action) {
        stoppers.computeIfAbsent(stage, _ -> new ArrayList<>()).add(action);
    }

    void onReload(Consumer<RuntimeConfig> action) {
        reloaders.add(changed -> () -> action.accept(changed));
    }

    /** Registers a feature that may reject a reload. It must change nothing while it prepares. */
    void onValidatedReload(Reloader reloader) {
        reloaders.add(reloader);
    }

    /** Sets the one feature that validates by applying a change atomically. It prepares after all others have agreed. */
    void commitReloadWith(Reloader reloader) {
        lastReloader = reloader;
    }

    void start() throws StartException {
        for (List<Starter> stage : starters.values()) {
            for (Starter action : stage) {
                action.start();
            }
        }
    }

    void reload(RuntimeConfig changed) throws StartException {
        List<Runnable> changes = new ArrayList<>();
        for (Reloader reloader : reloaders) {
            changes.add(reloader.prepare(changed));
        }
        changes.add(lastReloader.prepare(changed));
        changes.forEach(Runnable::run);
    }

    /** A failed action is logged and does not affect the others. */
    void stop() {
        stoppers.forEach((stage, actions) -> {
            if (stage == Stop.SERVICES || stage == Stop.TRANSPORTS) {
                ParallelTasks.run(actions.toArray(Runnable[]::new));
            } else {
                actions.forEach(Lifecycle::runLogged);
            }
        });
    }

    private static void runLogged(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("failed to stop an agent component", e);
        }
    }
}
