package dev.praetor.agent.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the token of a cache entry before each read, and reports when its permissions change.
 *
 * <p>A cache must keep working while the servers are slow or down. So a reader waits only briefly for a server to
 * resolve the token, the next reads skip the check, and an outage does not count as a change. Thread-safe; this
 * object's lock is not held during callbacks.
 */
final class PermissionCheck {

    private static final Duration MAX_WAIT = Duration.ofMillis(250);
    private static final Duration REMOTE_INTERVAL = Duration.ofSeconds(1);

    private final LocalPermissions resolver;
    private final String token;
    private final Clock clock;
    private final Timers timers;
    private final Runnable changed;

    @GuardedBy("this")
    private @Nullable Authorizer known;

    @GuardedBy("this")
    private boolean checked;

    private volatile long nextCheckNanos;

    /** @param changed runs before any reader that saw new permissions continues */
    PermissionCheck(LocalPermissions resolver, String token, Clock clock, Timers timers, Runnable changed) {
        this.resolver = resolver;
        this.token = token;
        this.clock = clock;
        this.timers = timers;
        this.changed = changed;
        this.nextCheckNanos = clock.nanoTime();
    }

    /**
     * Completes with whether the reader may use the entry. Never fails.
     *
     * @param rejected runs if the token no longer exists, even when the reader has stopped waiting
     */
    Reply<Boolean> run(Runnable rejected) {
        if (clock.nanoTime() - nextCheckNanos < 0) {
            return Reply.of(true);
        }
        PendingReply<Boolean> verdict = new PendingReply<>();
        AtomicBoolean resolved = new AtomicBoolean();
        resolve().whenDone(outcome -> {
            resolved.set(true);
            if (outcome instanceof Outcome.Failure<Permissions>(Throwable cause) && Freshness.revokesAccess(cause)) {
                rejected.run();
                verdict.succeed(false);
                return;
            }
            Authorizer now = outcome instanceof Outcome.Success<Permissions>(Permissions permissions)
                            && !permissions.isFallback()
                    ? permissions.authorizer()
                    : null;
            if (isChange(now)) {
                changed.run();
                applied(now);
            }
            verdict.succeed(true);
        });
        if (!resolved.get()) {
            nextCheckNanos = clock.nanoTime() + REMOTE_INTERVAL.toNanos();
            timers.schedule(MAX_WAIT, () -> verdict.succeed(true));
        }
        return verdict;
    }

    private Reply<Permissions> resolve() {
        try {
            return resolver.of(token);
        } catch (RuntimeException failure) {
            return Reply.failed(failure);
        }
    }

    /** @param now {@code null} if the permissions could not be resolved */
    private synchronized boolean isChange(@Nullable Authorizer now) {
        if (!checked) {
            checked = true;
            known = now;
        }
        return now != null && !Objects.equals(now, known);
    }

    private synchronized void applied(@Nullable Authorizer now) {
        known = now;
    }
}
