package dev.praetor.agent.stream;

import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.base.reply.Reply;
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

/**
 * Learns at once that a token was deleted, through a blocking query on it. The agent's ACL cache learns that only after
 * {@code acl.token_ttl}, and never if an outage begins first. A stream would work too, but needs its own connection.
 * Thread-safe.
 */
final class TokenWatches {

    /** DNS has one token at a time, and only a rotation adds another. */
    private static final int MAX_WATCHES = 8;

    private static final Duration WAIT = Duration.ofMinutes(10);

    private static final Duration MIN_QUERY_INTERVAL = Duration.ofMillis(100);

    private final Router router;
    private final ClientReads.Context agent;
    private final ConcurrentMap<String, Watch> watches = new ConcurrentHashMap<>();

    TokenWatches(Router router, ClientReads.Context agent) {
        this.router = router;
        this.agent = agent;
    }

    /** Does nothing if the token is already watched. A watch ends at its first error, so call this regularly. */
    void start(String token, Runnable onDeleted) {
        Watch watch = new Watch(token, onDeleted);
        if (watches.size() < MAX_WATCHES && watches.putIfAbsent(token, watch) == null) {
            watch.loop.begin();
        }
    }

    void stop(String token) {
        Watch watch = watches.remove(token);
        if (watch != null) {
            watch.loop.close();
        }
    }

    private Reply<ACLTokenResponse> read(String token, long index) {
        QueryOptions options = new QueryOptionsBuilder()
                .token(token)
                .allowStale(true)
                .minQueryIndex(index)
                .maxQueryTime(WAIT)
                .build();
        var request = new ACLTokenGetRequest(token, ACLTokenGetRequest.SECRET, false, agent.datacenter(), options);
        return router.call(AclMethods.TOKEN_READ, request, Caller.SELF).map(RpcResponse::value);
    }

    private final class Watch implements BlockingQueryLoop.Listener<ACLTokenResponse> {

        private final String token;
        private final Runnable onDeleted;
        private final BlockingQueryLoop<ACLTokenResponse> loop;

        Watch(String token, Runnable onDeleted) {
            this.token = token;
            this.onDeleted = onDeleted;
            var subject = new BlockingQueryLoop.Subject<ACLTokenResponse>(
                    index -> read(token, index), found -> found.meta().index());
            loop = new BlockingQueryLoop<>(
                    subject, MIN_QUERY_INTERVAL, this, agent.clock(), agent.timers(), agent.random());
        }

        @Override
        public void responded(ACLTokenResponse found) {
            if (found.token() == null) {
                end(true);
            }
        }

        @Override
        public void failed(Throwable cause) {
            end(ErrorCode.of(cause).isTokenMissing());
        }

        private void end(boolean deleted) {
            loop.close();
            if (watches.remove(token, this) && deleted) {
                onDeleted.run();
            }
        }
    }
}
