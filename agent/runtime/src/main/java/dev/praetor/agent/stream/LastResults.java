package dev.praetor.agent.stream;

import dev.praetor.base.Lists;
import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Outcome;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeServices;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.state.table.HeapSize;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last result of each catalog read that DNS made in the past hour. It forgets a token's results when it learns that
 * the token was deleted or may have lost a permission, and asks for that regularly, because it could not during an
 * outage. Thread-safe.
 */
final class LastResults implements AutoCloseable {

    private static final int MAX_ENTRIES = 16_384;
    private static final int MAX_TOKENS = 1024;
    private static final int ENTRY_BYTES = 192;

    /** How long a result is kept after its last lookup. */
    private static final Duration RETENTION = Duration.ofHours(1);

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(5);

    /** The fingerprint of a token whose permissions have not arrived yet. */
    private static final String UNRESOLVED = "";

    /** A read. The request contains the token. */
    record Key(String method, Object request, String token) {

        /** Omits the token. */
        @Override
        public String toString() {
            return "Key[" + method + "]";
        }
    }

    /** @param receivedAt the monotonic time of the response */
    record Result(Key key, Object value, long bytes, long receivedAt) {}

    private final BoundedCache<Key, Result> results;

    /** The fingerprint of each token's permissions. */
    private final ConcurrentMap<String, String> tokens = new ConcurrentHashMap<>();

    private final Set<String> resolving = ConcurrentHashMap.newKeySet();
    private final ClientReads.Context agent;
    private final TokenWatches watches;
    private final long maxResultBytes;
    private final BooleanSupplier inOutage;
    private volatile boolean closed;

    /** @param tokenTtl how long the agent caches a token's permissions */
    LastResults(
            ClientReads.Context agent,
            TokenWatches watches,
            Duration tokenTtl,
            long maxBytes,
            BooleanSupplier inOutage) {
        this.agent = agent;
        this.watches = watches;
        this.inOutage = inOutage;
        maxResultBytes = maxBytes / 2;
        Duration tokenInterval = Duration.ofSeconds(Math.clamp(tokenTtl.toSeconds() / 3, 1, 60));
        results = new BoundedCache<>(MAX_ENTRIES, HeapShare.LAST_DNS_RESULTS, maxBytes, this::trim);
        repeat(tokenInterval, () -> tokens.keySet().forEach(this::checkToken));
        repeat(SWEEP_INTERVAL, this::sweep);
    }

    private void repeat(Duration interval, Runnable task) {
        agent.timers().schedule(interval, () -> {
            if (!closed) {
                repeat(interval, task);
                task.run();
            }
        });
    }

    private void trim() {
        results.trim(_ -> true);
    }

    @Nullable
    Result get(Key key) {
        return results.get(key);
    }

    /** @param previous the result that this one replaces, which saves measuring the parts that they share */
    void put(Key key, Object value, @Nullable Result previous) {
        if (!tokens.containsKey(key.token()) && tokens.size() >= MAX_TOKENS) {
            return;
        }
        long bytes = previous != null && hasSameInstances(previous.value(), value)
                ? previous.bytes()
                : ENTRY_BYTES + HeapSize.of(key.request()) + HeapSize.of(value);
        Result result = new Result(key, value, bytes, agent.clock().nanoTime());
        // One large result, such as the list of all nodes, must not evict all others.
        if (bytes > maxResultBytes || !results.putIfRoom(key, result, bytes, _ -> true)) {
            results.remove(key);
        }
        // This comes last, so that a concurrent forget cannot leave a result whose token is never checked.
        if (tokens.putIfAbsent(key.token(), UNRESOLVED) == null) {
            checkToken(key.token());
        }
    }

    @SuppressWarnings("ReferenceEquality") // comparing the content would take as long as measuring it
    private static boolean hasSameInstances(Object previous, Object value) {
        return previous == value
                || (previous instanceof IndexedCheckServiceNodes before
                        && value instanceof IndexedCheckServiceNodes after
                        && before.nodes() == after.nodes());
    }

    /**
     * Returns a node from the newest service result that has it. A resolver follows the target of an SRV record with a
     * node lookup, which it may never have made before.
     */
    @Nullable
    Result findNode(NodeSpecificRequest lookup) {
        Result newest = null;
        for (Result result : results.values()) {
            if (result.key().request() instanceof ServiceSpecificRequest request
                    && result.value() instanceof IndexedCheckServiceNodes found
                    && result.key().token().equals(lookup.options().token())
                    && request.datacenter().equals(lookup.datacenter())
                    && request.peerName().equals(lookup.peerName())
                    && (newest == null || result.receivedAt() - newest.receivedAt() > 0)) {
                for (CheckServiceNode instance : Lists.orEmpty(found.nodes())) {
                    Node node = instance.node();
                    if (node != null && node.node().equalsIgnoreCase(lookup.node())) {
                        IndexedNodeServices value = new IndexedNodeServices(new NodeServices(node, null), found.meta());
                        newest = new Result(result.key(), value, 0, result.receivedAt());
                    }
                }
            }
        }
        return newest;
    }

    void remove(Key key) {
        results.remove(key);
    }

    /** Drops all results that were read with a token. */
    void forget(String token) {
        if (tokens.remove(token) != null) {
            removeIf(result -> result.key().token().equals(token));
        }
        watches.stop(token);
    }

    private void removeIf(Predicate<Result> filter) {
        results.values().stream().filter(filter).forEach(result -> results.remove(result.key()));
    }

    private void checkToken(String token) {
        if (!resolving.add(token)) {
            return;
        }
        agent.permissions().of(token).whenDone(outcome -> {
            resolving.remove(token);
            switch (outcome) {
                case Outcome.Success<Permissions>(Permissions granted) -> compare(token, granted);
                case Outcome.Failure<Permissions>(Throwable cause) -> {
                    if (ErrorCode.of(cause).isDenial()) {
                        forget(token);
                    }
                }
            }
        });
    }

    private void compare(String token, Permissions granted) {
        if (granted.isFallback()) {
            return;
        }
        Authorizer authorizer = granted.authorizer();
        String previous = tokens.replace(token, authorizer.fingerprint());
        boolean readsAll =
                authorizer.allowsAll(Resource.SERVICE, Access.READ) && authorizer.allowsAll(Resource.NODE, Access.READ);
        if (previous != null
                && !previous.equals(UNRESOLVED)
                && !previous.equals(authorizer.fingerprint())
                && !readsAll) {
            forget(token);
        } else if (previous != null && granted.hasToken() && !closed && !inOutage.getAsBoolean()) {
            watches.start(token, () -> forget(token));
        }
    }

    /** Nothing expires during an outage, however long it lasts, because nothing could replace it. */
    private void sweep() {
        if (inOutage.getAsBoolean()) {
            return;
        }
        long oldest = agent.clock().nanoTime() - RETENTION.toNanos();
        removeIf(result -> result.receivedAt() - oldest < 0);
        Set<String> unused = new HashSet<>(tokens.keySet());
        results.values().forEach(result -> unused.remove(result.key().token()));
        unused.forEach(this::forget);
    }

    @Override
    public void close() {
        closed = true;
        tokens.keySet().forEach(watches::stop);
        removeIf(_ -> true);
    }
}
