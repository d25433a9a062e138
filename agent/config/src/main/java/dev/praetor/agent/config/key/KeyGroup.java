package dev.praetor.agent.config.key;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Declares related settings and keeps them in order. A declaration takes the setting's name, its default and its
 * {@linkplain Key#debugFields debug fields}. Immutable once the declaring class is initialized.
 */
public final class KeyGroup {

    private final String title;
    private final Scope scope;
    private final List<Key<?>> keys;
    private final boolean reloadable;

    /**
     * Creates a group whose settings need a restart.
     *
     * @param title appears in the reference
     * @param scope applies to the settings that declare no other
     */
    KeyGroup(String title, Scope scope) {
        this(title, scope, new ArrayList<>(), false);
    }

    private KeyGroup(String title, Scope scope, List<Key<?>> keys, boolean reloadable) {
        this.title = title;
        this.scope = scope;
        this.keys = keys;
        this.reloadable = reloadable;
    }

    /** Returns a view of this group for declaring settings that a reload applies. */
    KeyGroup reloadable() {
        return new KeyGroup(title, scope, keys, true);
    }

    String title() {
        return title;
    }

    public List<Key<?>> keys() {
        return Collections.unmodifiableList(keys);
    }

    Key<Boolean> flag(String name, boolean defaultValue, String... debugFields) {
        return add(name, Kind.BOOL, defaultValue, debugFields);
    }

    Key<String> text(String name, String defaultValue, String... debugFields) {
        return add(name, Kind.STRING, defaultValue, debugFields);
    }

    Key<Integer> integer(String name, int defaultValue, String... debugFields) {
        return add(name, Kind.INT, defaultValue, debugFields);
    }

    Key<Long> number(String name, long defaultValue, String... debugFields) {
        return add(name, Kind.INT, defaultValue, debugFields);
    }

    Key<Long> unsigned(String name, long defaultValue, String... debugFields) {
        return add(name, Kind.UINT, defaultValue, debugFields);
    }

    Key<Double> decimal(String name, double defaultValue, String... debugFields) {
        return add(name, Kind.FLOAT, defaultValue, debugFields);
    }

    Key<Duration> duration(String name, Duration defaultValue, String... debugFields) {
        return add(name, Kind.DURATION, defaultValue, debugFields)
                .nonPositive(defaultValue.isZero() ? NonPositive.ONLY_ZERO : NonPositive.REJECTED);
    }

    Key<List<String>> strings(String name, List<String> defaultValue, String... debugFields) {
        return add(name, Kind.STRINGS, defaultValue, debugFields);
    }

    Key<Map<String, String>> pairs(String name, String... debugFields) {
        return add(name, Kind.MAP, Map.of(), debugFields);
    }

    Key<Map<String, Object>> object(String name, Kind kind) {
        return add(name, kind, Map.of());
    }

    Key<List<Map<String, Object>>> objects(String name, Kind kind) {
        return add(name, kind, List.of());
    }

    <T> Key<T> renamed(String name, Key<T> replacement) {
        return add(name, replacement.kind(), replacement.defaultValue()).replacedBy(replacement);
    }

    private <T> Key<T> add(String name, Kind kind, T defaultValue, String... debugFields) {
        Key<T> key = new Key<>(name, kind, defaultValue, reloadable, scope, List.of(debugFields));
        keys.add(key);
        return key;
    }
}
