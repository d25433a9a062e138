package dev.praetor.client.keys;

import dev.praetor.client.Key;
import dev.praetor.client.Keys;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Versioned;
import dev.praetor.client.Watch;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.json.DurationText;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.Visibility;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Implements {@link Keys} on the HTTP API. Immutable. */
public record ClientKeys(Cluster cluster) implements Keys {

    @Override
    public Optional<String> get(String key) {
        return get(Key.text(key));
    }

    @Override
    public <T> Optional<T> get(Key<T> key) {
        return first(fetch(cluster, key), key).map(Versioned::value);
    }

    @Override
    public <T> Optional<Versioned<T>> read(Key<T> key) {
        AgentResponse response = fetch(cluster, key);
        Optional<Versioned<T>> seen = first(response, key);
        seen.ifPresent(versioned -> {
            // An equal key would stay in the map, and take the entry with it when it is collected.
            cluster.reads().remove(versioned);
            cluster.reads().put(versioned, response);
        });
        return seen;
    }

    private static AgentResponse fetch(Cluster cluster, Key<?> key) {
        return cluster.call(Request.get(KeyPath.of(key.name())), RetryPolicy.ALWAYS);
    }

    private static <T> Optional<Versioned<T>> first(AgentResponse response, Key<T> key) {
        return Entry.parseAll(response).stream().findFirst().map(entry -> entry.toVersioned(key));
    }

    @Override
    public void put(String key, String value) {
        put(Key.text(key), value);
    }

    @Override
    public <T> void put(Key<T> key, T value) {
        write(Request.put(KeyPath.of(key.name()), key.encode(value)));
    }

    @Override
    public <T> void put(Key<T> key, T value, Duration ttl) {
        Request put = Request.put(KeyPath.of(key.name()), key.encode(value)).with("ttl", DurationText.write(ttl));
        new ClientKeys(cluster.requirePresent().requireFeature("ttl")).write(put);
    }

    private void write(Request request) {
        if (!tryWrite(request)) {
            throw new RefusedException(request + " was rejected: the agent responded with false.");
        }
    }

    /** An agent responds with {@code true} or {@code false}; any other body comes from something else. */
    private boolean tryWrite(Request request) {
        AgentResponse response = cluster.call(request, RetryPolicy.NEVER);
        if (response.json() instanceof Boolean written) {
            if (written) {
                cluster.loops().awaitWrite(List.of(request.key().orElseThrow()));
            }
            return written;
        }
        throw response.toUncertainException(request);
    }

    @Override
    public <T> boolean putIfAbsent(Key<T> key, T value) {
        return putIf(Entry.expecting(key.name(), key.encode(value), 0));
    }

    @Override
    public <T> boolean replace(Versioned<T> seen, T value) {
        return putIf(replacement(seen, value));
    }

    /** Reads a document again if {@code seen} came from elsewhere. If it has changed since, the write will fail. */
    <T> Entry replacement(Versioned<T> seen, T value) {
        Key<T> key = seen.key();
        Optional<Entry> stored = Optional.ofNullable(cluster.reads().get(seen))
                .map(response -> Entry.parseAll(response).get(0))
                .or(() -> key.isDocument() ? latest(key) : Optional.empty());
        return replacement(key, stored.filter(entry -> entry.index() == seen.index()), value, seen.index());
    }

    private static <T> Entry replacement(Key<T> key, Optional<Entry> stored, T value, long index) {
        return stored.map(entry -> entry.withValue(key.edit(entry.value(), value)))
                .orElseGet(() -> Entry.expecting(key.name(), key.encode(value), index));
    }

    /** A stale read would repeat the same conflict until the server catches up. */
    private Optional<Entry> latest(Key<?> key) {
        return Entry.parseAll(fetch(cluster.requirePresent().withStale(false), key)).stream()
                .findFirst();
    }

    /** Writes an entry if the key still has the entry's index. */
    private boolean putIf(Entry entry) {
        Request put =
                Request.put(KeyPath.of(entry.key()), entry.value()).with("cas", Long.toUnsignedString(entry.index()));
        return tryWrite(entry.flags() == 0 ? put : put.with("flags", Long.toUnsignedString(entry.flags())));
    }

    @Override
    public <T> T updateAndGet(Key<T> key, T whenAbsent, UnaryOperator<T> change) {
        while (true) {
            Optional<Entry> stored = latest(key);
            T next = change.apply(stored.map(entry -> key.decode(entry.value())).orElse(whenAbsent));
            if (putIf(replacement(key, stored, next, 0))) {
                return next;
            }
        }
    }

    @Override
    public SortedMap<String, String> list(String prefix) {
        return toStrings(cluster.read(listRequest(prefix), visibility(prefix)));
    }

    /** A token may see only part of a prefix, but keys must not disappear and an empty result must be real. */
    private static Visibility visibility(String prefix) {
        return (previous, current) -> {
            Set<Permission> required = Entry.removed(previous, current, key -> true);
            if (required.isEmpty() && current.isEmpty()) {
                required.add(Permission.key(prefix));
            }
            return required;
        };
    }

    /** Returns the request that reads all keys under a prefix. */
    public static Request listRequest(String prefix) {
        return Request.get(KeyPath.ofPrefix(prefix)).with("recurse", "");
    }

    /** Returns the values in a response by key name. */
    public static SortedMap<String, String> toStrings(AgentResponse response) {
        SortedMap<String, String> strings = new TreeMap<>();
        Entry.parseAll(response).forEach(entry -> strings.put(entry.key(), entry.text()));
        return Collections.unmodifiableSortedMap(strings);
    }

    @Override
    public void putAll(Map<String, String> values) {
        ClientTransaction transaction = new ClientTransaction(cluster);
        values.forEach(transaction::put);
        transaction.commit();
    }

    @Override
    public void delete(String key) {
        write(Request.delete(KeyPath.of(key)));
    }

    @Override
    public void deleteAll(String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException(
                    "deleteAll(\"\") would delete every key in the cluster. Pass a prefix, or do it explicitly:"
                            + " keys.list(\"\").keySet().forEach(keys::delete).");
        }
        write(Request.delete(KeyPath.of(prefix)).with("recurse", ""));
    }

    @Override
    public Watch<Optional<String>> watch(String key) {
        return watch(Key.text(key));
    }

    @Override
    public <T> Watch<Optional<T>> watch(Key<T> key) {
        return cluster.watch(
                Request.get(KeyPath.of(key.name())),
                Visibility.UNFILTERED,
                response -> first(response, key).map(Versioned::value));
    }

    @Override
    public Watch<SortedMap<String, String>> watchAll(String prefix) {
        return cluster.watch(listRequest(prefix), visibility(prefix), ClientKeys::toStrings);
    }
}
