package dev.praetor.server.auth;

import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.TryAgainException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A token's permissions, held by a long-running operation such as a stream. Thread-safe. */
public final class HeldPermissions implements Guarded, AutoCloseable {

    private final GuardedCalls calls;
    private final String token;
    private final Permissions rights;
    private final End end;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile Runnable cleanup = () -> {};

    /** Notified when the permissions are no longer valid. */
    @FunctionalInterface
    public interface End {

        /**
         * The operation must stop or restart. Called at most once, and never after the permissions are closed.
         *
         * @param refusal the reason the token is invalid; {@code null} if its permissions merely changed
         */
        void ended(@Nullable RpcException refusal);
    }

    HeldPermissions(GuardedCalls calls, String token, Permissions rights, End end) {
        this.calls = calls;
        this.token = token;
        this.rights = rights;
        this.end = end;
    }

    public Permissions rights() {
        return rights;
    }

    @Override
    public void look() {
        RpcException refusal = null;
        try {
            if (calls.rights(token).authorizer().equals(rights.authorizer())) {
                return;
            }
        } catch (RpcException refused) {
            refusal = refused;
        } catch (TryAgainException unknown) {
            // The token left the cache. The stream starts over, which resolves it again.
        }
        if (over.compareAndSet(false, true)) {
            close();
            end.ended(refusal);
        }
    }

    /** Stops tracking the permissions. */
    @Override
    public void close() {
        over.set(true);
        calls.remove(this);
        cleanup.run();
    }

    /** Runs an idempotent task when these permissions end or are closed; immediately if that has happened. */
    void whenOver(Runnable task) {
        cleanup = task;
        if (over.get()) {
            task.run();
        }
    }
}
