package dev.praetor.server.auth;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.Answer;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.ServiceMethod;
import org.jspecify.annotations.Nullable;

/**
 * One read that may wait, with the rights of its token. When they change it is made again with the new ones and answered at once; so nobody gets what their token
 * allowed only when the read began. This object's lock guards its state and is not held while others' code runs.
 */
final class GuardedRead<Q, R> implements Guarded {

    private final GuardedCalls calls;
    private final ServiceMethod<Q, R> service;
    private final Q request;
    private final String token;
    private final PendingReply<Answer<R>> result = new PendingReply<>(this::abandon);

    /** Those of the read under way; {@code null} before the first and after the last. */
    private @Nullable Rights rights;

    private @Nullable Reply<Answer<R>> running;
    private boolean abandoned;

    GuardedRead(GuardedCalls calls, ServiceMethod<Q, R> service, Q request, String token) {
        this.calls = calls;
        this.service = service;
        this.request = request;
        this.token = token;
    }

    Reply<Answer<R>> start() {
        Rights first;
        try {
            first = calls.rightsAtStart(token);
        } catch (RpcException refused) {
            return Reply.failed(refused);
        }
        calls.add(this);
        read(first);
        return result;
    }

    private void read(Rights with) {
        synchronized (this) {
            if (abandoned) {
                return;
            }
            rights = with;
        }
        Reply<Answer<R>> reply = GuardedCalls.call(service, request, with);
        boolean stale;
        synchronized (this) {
            stale = !isCurrent(with);
            if (!stale) {
                running = reply;
            }
        }
        if (stale) {
            reply.cancel();
            return;
        }
        reply.whenDone(outcome -> done(with, outcome));
    }

    /** Ends the read, unless the token allows something else by now. */
    private void done(Rights with, Outcome<Answer<R>> outcome) {
        if (!take(with)) {
            return;
        }
        Reply<Rights> refreshed = outcome instanceof Outcome.Success<Answer<R>> ? calls.refresh(token) : null;
        if (refreshed == null) {
            finish(with, outcome);
        } else {
            refreshed.whenDone(_ -> finish(with, outcome));
        }
    }

    private void finish(Rights with, Outcome<Answer<R>> outcome) {
        if (outcome instanceof Outcome.Success<Answer<R>>) {
            Rights now;
            try {
                now = calls.rights(token);
            } catch (RpcException refused) {
                end(new Outcome.Failure<>(refused));
                return;
            }
            if (!isSame(now, with)) {
                read(now.answeringAtOnce());
                return;
            }
        }
        end(outcome);
    }

    @SuppressWarnings("ReferenceEquality") // each attempt has an object of its own
    private synchronized boolean isCurrent(Rights with) {
        return rights == with;
    }

    private static boolean isSame(Rights now, Rights with) {
        return now.authorizer().equals(with.authorizer());
    }

    private void end(Outcome<Answer<R>> outcome) {
        calls.remove(this);
        result.complete(outcome);
    }

    /** Looks whether the token still allows what it did; makes the read again if not. */
    @Override
    public void look() {
        Rights with;
        Reply<Answer<R>> under;
        synchronized (this) {
            with = rights;
            under = running;
        }
        if (with == null || under == null) {
            return;
        }
        Rights now;
        try {
            now = calls.rights(token);
        } catch (RpcException refused) {
            if (take(with)) {
                under.cancel();
                end(new Outcome.Failure<>(refused));
            }
            return;
        }
        if (!isSame(now, with) && take(with)) {
            under.cancel();
            read(now.answeringAtOnce());
        }
    }

    /** Takes the read under way from whoever else would end it; whether there was one. */
    private synchronized boolean take(Rights with) {
        if (!isCurrent(with)) {
            return false;
        }
        rights = null;
        running = null;
        return true;
    }

    private void abandon() {
        Reply<Answer<R>> under;
        synchronized (this) {
            under = running;
            abandoned = true;
            rights = null;
            running = null;
        }
        calls.remove(this);
        if (under != null) {
            under.cancel();
        }
    }
}
