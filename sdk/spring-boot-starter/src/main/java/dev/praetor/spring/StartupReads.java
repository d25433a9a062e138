package dev.praetor.spring;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * An empty property source that records the names that the application looks up while it starts. Conditions, schedules
 * and constructors keep what they have read, and nothing else reveals which properties those were. Thread-safe.
 */
final class StartupReads extends MapPropertySource {

    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private volatile boolean recording;

    StartupReads() {
        super("praetorStartupReads", Map.of());
    }

    void start(ConfigurableEnvironment environment) {
        recording = true;
        environment.getPropertySources().addFirst(this);
    }

    void stop(ConfigurableEnvironment environment) {
        recording = false;
        environment.getPropertySources().remove(getName());
    }

    /** Returns the names. The binder looks up the name of an object, list or map, and not always its members. */
    PropertyNames names() {
        return PropertyNames.of(names);
    }

    @Override
    public boolean containsProperty(String name) {
        return getProperty(name) != null;
    }

    @Override
    public @Nullable Object getProperty(String name) {
        if (recording && !name.isEmpty()) {
            names.add(name);
        }
        return null;
    }
}
