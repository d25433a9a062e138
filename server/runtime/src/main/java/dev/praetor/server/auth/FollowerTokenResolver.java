package dev.praetor.server.auth;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.state.acl.Builtin;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Lets a new token work at once on a follower. The leader acknowledges a write before the followers apply it, so a
 * client can present a token that this server does not have yet. If the leader knows such a token, the request waits
 * until it is replicated. Permissions always come from the local state.
 *
 * <p>Only the leader can tell that a token does not exist. Without its response, a missing token is
 * {@linkplain TokenResolver#unverified unverified}. A denial would be wrong, because clients take it as final. So would an
 * ordinary error, because an agent would apply its down policy to a token that may have been deleted. Thread-safe.
 */
public final class FollowerTokenResolver implements TokenResolver {

    /** Requests beyond this many fail at once, so that invalid tokens cannot flood the leader. */
    static final int MAX_LOOKUPS = 256;

    /** Secrets created through the API are UUIDs. */
    private static final int MAX_SECRET_LENGTH = 256;

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(1), Duration.ofMillis(1024));

    /** These add up to about two seconds. */
    private static final int MAX_WAITS = 11;

    private final StateTokenResolver local;
    private final Leader leader;
    private final Timers timers;
    private final Semaphore lookups = new Semaphore(MAX_LOOKUPS);

    /** The leader, as seen from this server. */
    public interface Leader {

        /** Whether this server has every token, because it is the leader or belongs to no cluster. */
        boolean isLocal();

        /** Whether this server waits for the leader's data in a repair, so that a missing token proves nothing. */
        boolean isRepairing();

        /** Looks up a token on the leader. Fails if it does not exist or the leader does not respond in time. */
        Reply<?> find(String secret);
    }

    public FollowerTokenResolver(StateTokenResolver local, Leader leader, Timers timers) {
        this.local = local;
        this.leader = leader;
        this.timers = timers;
    }

    @Override
    public Permissions of(String token) {
        if (!token.isEmpty() && leader.isRepairing() && !local.has(token)) {
            throw new RpcException("cannot resolve the token, because this server's Raft data is being repaired");
        }
        return local.of(token);
    }

    @Override
    public @Nullable Reply<Permissions> resolveAsync(String token) {
        if (!mayBeReplicating(token)) {
            return null;
        }
        if (!lookups.tryAcquire()) {
            return Reply.failed(TokenResolver.unverified());
        }
        PendingReply<Permissions> permissions = new PendingReply<>();
        leader.find(token).whenDone(outcome -> {
            if (!(outcome instanceof Outcome.Failure<?>(Throwable cause))) {
                await(token, 1, permissions);
            } else if (ErrorCode.of(cause).isAclNotFound() || !mayBeReplicating(token) || leader.isRepairing()) {
                finish(token, permissions);
            } else {
                lookups.release();
                permissions.fail(TokenResolver.unverified());
            }
        });
        return permissions;
    }

    private boolean mayBeReplicating(String token) {
        return !token.isEmpty()
                && !token.equals(Builtin.ANONYMOUS_SECRET)
                && token.length() <= MAX_SECRET_LENGTH
                && !leader.isLocal()
                && !local.has(token);
    }

    private void await(String token, int attempt, PendingReply<Permissions> permissions) {
        if (local.has(token) || (attempt > MAX_WAITS && leader.isRepairing())) {
            finish(token, permissions);
        } else if (attempt > MAX_WAITS) {
            lookups.release();
            permissions.fail(new RpcException(
                    ErrorCode.NO_LEADER, "No cluster leader: this server has not replicated the token yet"));
        } else {
            timers.schedule(BACKOFF.exact(attempt), () -> await(token, attempt + 1, permissions));
        }
    }

    private void finish(String token, PendingReply<Permissions> permissions) {
        lookups.release();
        try {
            permissions.succeed(of(token));
        } catch (RpcException denied) {
            permissions.fail(denied);
        }
    }
}
