package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.Scope;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changed settings that a reload does not apply. Pure. */
public final class RestartSettings {

    private RestartSettings() {}

    /**
     * The keys whose new values take effect only after a restart, sorted. A deprecated key is reported under its
     * current name.
     */
    public static List<String> changed(RuntimeConfig started, RuntimeConfig reloaded) {
        return unapplied(started, reloaded)
                .filter(key -> !isSeed(key, started))
                .map(Key::name)
                .toList();
    }

    /**
     * Describes the changed keys that a restart would not apply either, each group with its remedy, such as
     * {@code encrypt (run praetor keyring)}.
     */
    public static List<String> changedSeeds(RuntimeConfig started, RuntimeConfig reloaded) {
        Map<String, List<String>> byAdvice = unapplied(started, reloaded)
                .filter(key -> isSeed(key, started))
                .collect(Collectors.groupingBy(
                        Key::seedAdvice, LinkedHashMap::new, Collectors.mapping(Key::name, Collectors.toList())));
        return byAdvice.entrySet().stream()
                .map(group -> String.join(", ", group.getValue()) + " (" + group.getKey() + ")")
                .toList();
    }

    private static Stream<Key<?>> unapplied(RuntimeConfig started, RuntimeConfig reloaded) {
        return AllKeys.current().stream()
                .filter(key -> !key.reloadable() && isCompared(key))
                .filter(key -> !Objects.equals(
                        started.settings().find(key), reloaded.settings().find(key)))
                .sorted(Comparator.comparing(Key::name));
    }

    /**
     * Returns whether a setting only gave the cluster its initial value, so that a restart would not apply a change.
     * That is true of {@code encrypt} only if the agent has saved a keyring; otherwise every start reads it again.
     */
    private static boolean isSeed(Key<?> key, RuntimeConfig started) {
        Settings settings = started.settings();
        boolean hasKeyring =
                !settings.get(GossipKeys.ENCRYPT).isEmpty() && !settings.get(GossipKeys.DISABLE_KEYRING_FILE);
        return key.scope() == Scope.SEED && (hasKeyring || !key.equals(GossipKeys.ENCRYPT));
    }

    /** A block is compared by its settings, and a repeated block as a whole. */
    private static boolean isCompared(Key<?> key) {
        return key.kind() != Kind.OBJECT && key.name().equals(key.relativeName());
    }
}
