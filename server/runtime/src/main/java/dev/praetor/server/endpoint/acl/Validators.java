package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.method.AuthMethod;
import dev.praetor.server.auth.method.AuthMethods;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.MethodTools;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Caches auth methods that are ready for logins. Each is created on first use, which may fetch keys from external
 * servers, and again after it is updated. Thread-safe.
 */
final class Validators {

    private final MethodTools tools;
    private final Executor blocking;
    private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();

    private record CacheEntry(ACLAuthMethod row, AuthMethod method) {}

    /** A task that may block on external servers. */
    @FunctionalInterface
    interface BlockingTask<T> {

        T run() throws MethodException;
    }

    /**
     * @param blocking runs each task on its own thread, which may block for a long time
     */
    Validators(MethodTools tools, Executor blocking) {
        this.tools = tools;
        this.blocking = blocking;
    }

    /** Runs a task off the event loop. If it throws, the reply fails with the same message. */
    <T> Reply<T> runBlocking(BlockingTask<T> work) {
        return Reply.by(blocking, () -> {
            try {
                return work.run();
            } catch (MethodException rejected) {
                throw new RpcException(rejected.text());
            }
        });
    }

    /** Returns the cached instance for a stored auth method. Blocks. */
    @SuppressWarnings("ReferenceEquality") // an updated row is a new instance
    AuthMethod of(ACLAuthMethod row) throws MethodException {
        CacheEntry cached = cache.get(row.name());
        if (cached != null && cached.row() == row) {
            return cached.method();
        }
        AuthMethod created = create(row);
        cache.put(row.name(), new CacheEntry(row, created));
        return created;
    }

    /** Creates an uncached instance, for an auth method that is not stored yet. Blocks. */
    AuthMethod create(ACLAuthMethod row) throws MethodException {
        return AuthMethods.of(row.type(), row.config() == null ? Map.of() : row.config(), tools);
    }
}
