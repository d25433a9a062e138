package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The responses of several Consul servers to one request. */
final class Responses<R> {

    private final Map<ConsulServerLog, R> values =
            new TreeMap<>(Comparator.comparing(ConsulServerLog::name).thenComparing(ConsulServerLog::id));
    private final List<String> failures = new ArrayList<>();

    void add(ConsulServerLog server, R value) {
        values.put(server, value);
    }

    void addFailure(ConsulServerLog server, String reason) {
        failures.add(server.name() + ": " + reason);
    }

    /** Returns the number of responses and failures. */
    int count() {
        return values.size() + failures.size();
    }

    /** Returns the servers that responded, ordered by name. */
    List<ConsulServerLog> servers() {
        return List.copyOf(values.keySet());
    }

    List<ConsulServerLog> servers(Predicate<ConsulServerLog> filter) {
        return values.keySet().stream().filter(filter).toList();
    }

    R of(ConsulServerLog server) {
        return Objects.requireNonNull(values.get(server));
    }

    /** Returns a field's highest value, or 0 if no server responded. */
    long max(ToLongFunction<R> field) {
        return values.values().stream().mapToLong(field).max().orElse(0);
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    String failures() {
        return String.join("; ", failures);
    }
}
