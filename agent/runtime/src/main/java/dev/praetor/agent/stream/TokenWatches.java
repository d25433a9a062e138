package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.acl.ACLTokenResponse;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Learns at once that a token was deleted, through a blocking query on it. The agent's ACL cache learns that only after
 * {@code acl.token_ttl}, and never if an outage begins first. A stream would work too, but needs its own connection.
 * Thread-safe.
 */
final class TokenWatches {

    /** DNS has one token at a time, and only a rotation adds another. */
    private static final int MAX_WATCHES = 8;

    private static final Duration WAIT = Duration.ofMinutes(10);

    /** The time between a response and the next query. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Router router;
    private final String datacenter;
    private final Timers timers;
    private final ConcurrentMap<String, Watch> watches = new ConcurrentHashMap<>();

    TokenWatches(Router router, String datacenter, Timers timers) {
        this.router = router;
        this.datacenter = datacenter;
        this.timers = timers;
    }

    /** Does nothing if the token is already watched. A watch ends at its first error, so call this regularly. */
    void start(String token, Runnable onDeleted) {
        Watch watch = new Watch(token, onDeleted);
        if (watches.size() < MAX_WATCHES && watches.putIfAbsent(token, watch) == null) {
            watch.query(0);
        }
    }

    void stop(String token) {
        Watch watch = watches.remove(token);
        if (watch != null) {
            watch.cancel();
        }
    }

    private final class Watch {

        private final String token;
        private final Runnable onDeleted;

        @GuardedBy("this")
        private @Nullable Reply<?> running;

        @GuardedBy("this")
        private boolean cancelled;

        Watch(String token, Runnable onDeleted) {
            this.token = token;
            this.onDeleted = onDeleted;
        }

        void query(long index) {
            if (isCancelled()) {
                return;
            }
            QueryOptions options = new QueryOptionsBuilder()
                    .token(token)
                    .allowStale(true)
                    .minQueryIndex(index)
                    .maxQueryTime(WAIT)
                    .build();
            Reply<RpcResponse<ACLTokenResponse>> reply = router.call(
                    AclMethods.TOKEN_READ,
                    new ACLTokenGetRequest(token, ACLTokenGetRequest.SECRET, false, datacenter, options),
                    Caller.SELF);
            synchronized (this) {
                running = reply;
            }
            reply.whenDone(outcome -> handle(index, outcome));
            if (isCancelled()) {
                reply.cancel();
            }
        }

        private void handle(long index, Outcome<RpcResponse<ACLTokenResponse>> outcome) {
            switch (outcome) {
                case Outcome.Success<RpcResponse<ACLTokenResponse>>(RpcResponse<ACLTokenResponse> response) -> {
                    ACLTokenResponse found = response.value();
                    if (found.token() == null) {
                        end(true);
                    } else {
                        timers.schedule(
                                PAUSE,
                                () -> query(QueryPacing.nextIndex(
                                        index, found.meta().index())));
                    }
                }
                case Outcome.Failure<RpcResponse<ACLTokenResponse>>(Throwable cause) ->
                    end(ErrorCode.of(cause).isAclNotFound());
            }
        }

        private void end(boolean deleted) {
            if (watches.remove(token, this) && deleted) {
                onDeleted.run();
            }
        }

        private synchronized boolean isCancelled() {
            return cancelled;
        }

        void cancel() {
            Reply<?> last;
            synchronized (this) {
                cancelled = true;
                last = running;
            }
            if (last != null) {
                last.cancel();
            }
        }
    }
}
