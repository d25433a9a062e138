package dev.praetor.server.replication;

import dev.praetor.base.text.Excerpt;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The kinds of replication whose last attempt failed. Empty unless this server is the leader. Thread-safe. */
public final class ReplicationFailures {
    private static final int MAX_ERROR = 300;

    private final Map<String, String> errors = new ConcurrentHashMap<>();

    void record(String kind, String error) {
        errors.put(kind, Excerpt.of(error, MAX_ERROR));
    }

    void clear(String kind) {
        errors.remove(kind);
    }

    /** Returns the errors by kind, such as {@code acl-tokens}. */
    public SortedMap<String, String> current() {
        return new TreeMap<>(errors);
    }
}
