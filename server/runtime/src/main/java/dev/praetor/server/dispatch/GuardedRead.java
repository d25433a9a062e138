package dev.praetor.server.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import org.jspecify.annotations.Nullable;

/**
 * A blocking query that tracks its token's permissions. If they change, the query runs again with the new permissions
 * and returns immediately, so a response never relies on revoked access. Thread-safe. The lock is not held during
 * callbacks.
 */
final class GuardedRead<Q, R> implements Guarded {

    private final GuardedCalls calls;
    private final ServiceMethod<Q, R> service;
    private final Q request;
    private final String token;
    private final PendingReply<RpcResponse<R>> result = new PendingReply<>(this::abandon);

    /** The permissions of the current attempt; {@code null} before the first attempt and after the last. */
    @GuardedBy("this")
    private @Nullable Permissions permissions;

    @GuardedBy("this")
    private @Nullable Reply<RpcResponse<R>> running;

    @GuardedBy("this")
    private boolean abandoned;

    GuardedRead(GuardedCalls calls, ServiceMethod<Q, R> service, Q request, String token) {
        this.calls = calls;
        this.service = service;
        this.request = request;
        this.token = token;
    }

    Reply<RpcResponse<R>> start() {
        Permissions initial;
        try {
            initial = calls.initialPermissions(token);
        } catch (RpcException rejected) {
            return Reply.failed(rejected);
        }
        calls.add(this);
        read(initial);
        return result;
    }

    private void read(Permissions attempt) {
        synchronized (this) {
            if (abandoned) {
                return;
            }
            permissions = attempt;
        }
        Reply<RpcResponse<R>> reply = GuardedCalls.call(service, request, attempt);
        boolean stale;
        synchronized (this) {
            stale = !isCurrent(attempt);
            if (!stale) {
                running = reply;
            }
        }
        if (stale) {
            reply.cancel();
            return;
        }
        reply.whenDone(outcome -> onAttemptDone(attempt, outcome));
    }

    /** Completes the query, unless the token's permissions have changed. */
    private void onAttemptDone(Permissions attempt, Outcome<RpcResponse<R>> outcome) {
        if (!claim(attempt)) {
            return;
        }
        Reply<Permissions> refreshed = outcome instanceof Outcome.Success<RpcResponse<R>> ? calls.refresh(token) : null;
        if (refreshed == null) {
            finish(attempt, outcome);
        } else {
            refreshed.whenDone(_ -> finish(attempt, outcome));
        }
    }

    private void finish(Permissions attempt, Outcome<RpcResponse<R>> outcome) {
        if (outcome instanceof Outcome.Success<RpcResponse<R>>) {
            Permissions current;
            try {
                current = calls.permissions(token);
            } catch (RpcException rejected) {
                end(new Outcome.Failure<>(rejected));
                return;
            }
            if (!isSame(current, attempt)) {
                read(current.asNonBlocking());
                return;
            }
        }
        end(outcome);
    }

    @SuppressWarnings("ReferenceEquality") // each attempt has its own instance
    private synchronized boolean isCurrent(Permissions attempt) {
        return permissions == attempt;
    }

    private static boolean isSame(Permissions current, Permissions attempt) {
        return current.authorizer().equals(attempt.authorizer());
    }

    private void end(Outcome<RpcResponse<R>> outcome) {
        calls.remove(this);
        result.complete(outcome);
    }

    /** Runs the query again if the token's permissions have changed. */
    @Override
    public void recheck() {
        Permissions attempt;
        Reply<RpcResponse<R>> inFlight;
        synchronized (this) {
            attempt = permissions;
            inFlight = running;
        }
        if (attempt == null || inFlight == null) {
            return;
        }
        Permissions current;
        try {
            current = calls.permissions(token);
        } catch (RpcException rejected) {
            if (claim(attempt)) {
                inFlight.cancel();
                end(new Outcome.Failure<>(rejected));
            }
            return;
        }
        if (!isSame(current, attempt) && claim(attempt)) {
            inFlight.cancel();
            read(current.asNonBlocking());
        }
    }

    /** Claims the right to complete the current attempt. Returns false if that attempt is no longer current. */
    private synchronized boolean claim(Permissions attempt) {
        if (!isCurrent(attempt)) {
            return false;
        }
        permissions = null;
        running = null;
        return true;
    }

    private void abandon() {
        Reply<RpcResponse<R>> inFlight;
        synchronized (this) {
            inFlight = running;
            abandoned = true;
            permissions = null;
            running = null;
        }
        calls.remove(this);
        if (inFlight != null) {
            inFlight.cancel();
        }
    }
}
