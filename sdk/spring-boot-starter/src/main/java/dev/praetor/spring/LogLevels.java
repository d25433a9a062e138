package dev.praetor.spring;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** Applies changes to {@code logging.level}. Other loggers keep a level that was set through Actuator. Not thread-safe. */
final class LogLevels {

    static final String PREFIX = "logging.level";

    private final ApplicationContext context;

    /** The levels that loggers had before a change first named them, for example from {@code logback.xml}. */
    private final Map<String, @Nullable LogLevel> original = new HashMap<>();

    LogLevels(ApplicationContext context) {
        this.context = context;
    }

    /**
     * Validates a change, and returns the update.
     *
     * @throws BindException if a level is invalid
     */
    Runnable prepare(Change change, UndoLog undo) {
        Map<String, LogLevel> after = levels(change.after());
        Map<String, LogLevel> before = levels(change.before());
        return () -> context.getBeanProvider(LoggingSystem.class).ifUnique(system -> {
            undo.add(() -> update(system, after, before));
            update(system, before, after);
        });
    }

    private void update(LoggingSystem system, Map<String, LogLevel> before, Map<String, LogLevel> after) {
        after.forEach((logger, level) -> {
            if (!before.containsKey(logger)) {
                LoggerConfiguration current = system.getLoggerConfiguration(logger);
                original.put(logger, current == null ? null : current.getConfiguredLevel());
            }
            if (level != before.get(logger)) {
                system.setLogLevel(logger, level);
            }
        });
        for (String logger : before.keySet()) {
            if (!after.containsKey(logger)) {
                LogLevel level = original.remove(logger);
                boolean needsOne = level == null && logger.equals(LoggingSystem.ROOT_LOGGER_NAME);
                system.setLogLevel(logger, needsOne ? LogLevel.INFO : level);
            }
        }
    }

    private Map<String, LogLevel> levels(Environment environment) {
        LoggerGroups groups = context.getBeanProvider(LoggerGroups.class).getIfUnique(LoggerGroups::new);
        Map<String, LogLevel> levels = new LinkedHashMap<>();
        Binder.get(environment)
                .bind(PREFIX, Bindable.mapOf(String.class, LogLevel.class))
                .orElseGet(Map::of)
                .forEach((name, level) -> {
                    LoggerGroup group = groups.get(name);
                    for (String logger : group != null && group.hasMembers() ? group.getMembers() : List.of(name)) {
                        boolean root = logger.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME);
                        levels.put(root ? LoggingSystem.ROOT_LOGGER_NAME : logger, level);
                    }
                });
        return levels;
    }
}
