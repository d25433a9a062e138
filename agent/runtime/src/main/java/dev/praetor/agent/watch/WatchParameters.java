package dev.praetor.agent.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Watch parameters during parsing. Reading a parameter removes it, so any that remain are unknown. Values are strings,
 * booleans, numbers, lists and maps. Not thread-safe.
 */
final class WatchParameters {

    private final Map<String, @Nullable Object> remaining;

    WatchParameters(Map<String, ? extends @Nullable Object> parameters) {
        remaining = new TreeMap<>(parameters);
    }

    boolean has(String name) {
        return remaining.containsKey(name);
    }

    /** Returns a string, or an empty string if absent. */
    String text(String name) throws WatchException {
        if (!has(name)) {
            return "";
        }
        if (remaining.get(name) instanceof String text) {
            remaining.remove(name);
            return text;
        }
        throw new WatchException("Expecting " + name + " to be a string");
    }

    /** Returns a boolean, or false if absent. */
    boolean flag(String name) throws WatchException {
        if (!has(name)) {
            return false;
        }
        if (remaining.get(name) instanceof Boolean flag) {
            remaining.remove(name);
            return flag;
        }
        throw new WatchException("Expecting " + name + " to be a boolean");
    }

    /** Returns a string or a list of strings as a list. */
    List<String> strings(String name) throws WatchException {
        if (!has(name)) {
            return List.of();
        }
        Object value = remaining.get(name);
        if (value instanceof String text) {
            remaining.remove(name);
            return List.of(text);
        }
        if (!(value instanceof List<?> list)) {
            throw new WatchException("Expecting " + name + " to be a string or []string");
        }
        List<String> strings = new ArrayList<>();
        for (Object item : list) {
            if (!(item instanceof String text)) {
                throw new WatchException("Index " + strings.size() + " of " + name + " expected to be string");
            }
            strings.add(text);
        }
        remaining.remove(name);
        return List.copyOf(strings);
    }

    /** Returns a raw value without removing it. */
    @Nullable
    Object peek(String name) {
        return remaining.get(name);
    }

    /** Removes and returns a raw value. */
    @Nullable
    Object take(String name) {
        return remaining.remove(name);
    }

    void put(String name, Object value) {
        remaining.put(name, value);
    }

    /** Returns the unread parameters, sorted. */
    Map<String, @Nullable Object> remaining() {
        return remaining;
    }
}
