package dev.praetor.server.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Resolves the tokens of open streams once a second. This catches the changes that no local log entry announces: a
 * token expires, or it changes in the primary datacenter and is not replicated here. Each token is resolved once
 * however many streams use it, and the primary datacenter is queried only when the cached token is older than
 * {@code acl.token_ttl}.
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 */
public final class StreamTokens {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final TokenResolver tokens;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private final Map<String, Set<HeldPermissions>> streams = new HashMap<>();

    private final Set<String> resolving = ConcurrentHashMap.newKeySet();

    @GuardedBy("this")
    private boolean scheduled;

    /**
     * Creates an instance that runs no timer until a stream is open.
     *
     * @param executor resolves the tokens
     */
    public StreamTokens(TokenResolver tokens, Timers timers, Executor executor) {
        this.tokens = tokens;
        this.timers = timers;
        this.executor = executor;
    }

    /**
     * Resolves the token of a new stream, waiting for the primary datacenter if the cached token is too old.
     *
     * @param listener is notified when the permissions change, which may happen before the reply completes
     * @throws TryAgainException if the token cannot be resolved yet
     */
    public Reply<HeldPermissions> hold(GuardedCalls guard, String token, HeldPermissions.EndListener listener) {
        ServiceMethod<String, HeldPermissions> open =
                (_, _) -> Reply.of(new RpcResponse<>(track(token, guard.hold(token, listener)), Encodings.NONE));
        return guard.call(open, "", token).map(RpcResponse::value);
    }

    @SuppressWarnings("ReferenceEquality") // OFF is a singleton
    private HeldPermissions track(String token, HeldPermissions held) {
        if (tokens != TokenResolver.OFF) {
            add(token, held);
            held.onEnd(() -> remove(token, held));
        }
        return held;
    }

    private synchronized void add(String token, HeldPermissions held) {
        streams.computeIfAbsent(token, _ -> new HashSet<>()).add(held);
        schedule();
    }

    private synchronized void remove(String token, HeldPermissions held) {
        Set<HeldPermissions> sameToken = streams.get(token);
        if (sameToken != null && sameToken.remove(held) && sameToken.isEmpty()) {
            streams.remove(token);
        }
    }

    private synchronized void schedule() {
        if (!scheduled && !streams.isEmpty()) {
            scheduled = true;
            timers.schedule(INTERVAL, () -> executor.execute(this::checkAll));
        }
    }

    private void checkAll() {
        List<String> inUse;
        synchronized (this) {
            scheduled = false;
            schedule();
            inUse = List.copyOf(streams.keySet());
        }
        inUse.forEach(token -> Tasks.run("stream_token_check", () -> check(token)));
    }

    private void check(String token) {
        if (resolving.add(token)) {
            tokens.resolve(token).whenDone(outcome -> {
                resolving.remove(token);
                streamsOf(token).forEach(held -> Tasks.run("stream_token_check", () -> check(held, outcome)));
            });
        }
    }

    /**
     * Makes a stream resolve its token again if the outcome differs from its permissions. The outcome itself is not
     * applied, because it may already be outdated.
     */
    private static void check(HeldPermissions held, Outcome<Permissions> outcome) {
        if (!(outcome instanceof Outcome.Success<Permissions>(Permissions current)
                && current.authorizer().equals(held.permissions().authorizer()))) {
            held.recheck();
        }
    }

    private synchronized List<HeldPermissions> streamsOf(String token) {
        return List.copyOf(streams.getOrDefault(token, Set.of()));
    }
}
