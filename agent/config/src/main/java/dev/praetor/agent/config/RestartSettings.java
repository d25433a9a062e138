package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import java.util.List;
import java.util.Objects;

/** Finds the changed settings that a reload does not apply. Pure. */
public final class RestartSettings {

    private RestartSettings() {}

    /**
     * The keys whose new values take effect only after a restart, sorted. A deprecated key is reported under its
     * current name.
     */
    public static List<String> changed(RuntimeConfig started, RuntimeConfig reloaded) {
        return AllKeys.current().stream()
                .filter(key -> !key.reloadable() && isCompared(key))
                .filter(key -> !Objects.equals(
                        started.settings().find(key), reloaded.settings().find(key)))
                .map(Key::name)
                .sorted()
                .toList();
    }

    /** A block is compared by its settings, and a repeated block as a whole. */
    private static boolean isCompared(Key<?> key) {
        return key.kind() != Kind.OBJECT && key.name().equals(key.relativeName());
    }
}
