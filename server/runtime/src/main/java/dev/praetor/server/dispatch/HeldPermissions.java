package dev.praetor.server.dispatch;

import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A token's permissions, held by a long-running operation such as a stream. Thread-safe. */
public final class HeldPermissions implements Guarded, AutoCloseable {

    private final GuardedCalls calls;
    private final String token;
    private final Permissions permissions;
    private final EndListener listener;
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile Runnable cleanup = () -> {};

    /** Notified when the permissions are no longer valid. */
    @FunctionalInterface
    public interface EndListener {

        /**
         * The operation must stop or restart. Called at most once, and never after the permissions are closed.
         *
         * @param rejection the reason the token is invalid; {@code null} if its permissions merely changed
         */
        void ended(@Nullable RpcException rejection);
    }

    HeldPermissions(GuardedCalls calls, String token, Permissions permissions, EndListener listener) {
        this.calls = calls;
        this.token = token;
        this.permissions = permissions;
        this.listener = listener;
    }

    public Permissions permissions() {
        return permissions;
    }

    @Override
    public void recheck() {
        RpcException rejection = null;
        try {
            if (calls.permissions(token).authorizer().equals(permissions.authorizer())) {
                return;
            }
        } catch (RpcException rejected) {
            rejection = rejected;
        } catch (TryAgainException unknown) {
            // The token left the cache. The stream starts over, which resolves it again.
        }
        end(rejection);
    }

    void end(@Nullable RpcException rejection) {
        if (ended.compareAndSet(false, true)) {
            close();
            listener.ended(rejection);
        }
    }

    /** Stops tracking the permissions. */
    @Override
    public void close() {
        ended.set(true);
        calls.remove(this);
        cleanup.run();
    }

    /** Runs an idempotent task when these permissions end or are closed; immediately if that has happened. */
    void onEnd(Runnable task) {
        cleanup = task;
        if (ended.get()) {
            task.run();
        }
    }
}
