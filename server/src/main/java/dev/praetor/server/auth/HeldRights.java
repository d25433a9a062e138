package dev.praetor.server.auth;

import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.TryAgainException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The rights of a token under which something goes on for long, such as a stream of changes. Any thread. */
public final class HeldRights implements Guarded, AutoCloseable {

    private final GuardedCalls calls;
    private final String token;
    private final Rights rights;
    private final End end;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile Runnable cleanup = () -> {};

    /** Hears that the rights hold no longer. */
    @FunctionalInterface
    public interface End {

        /**
         * What goes on has to end, or to begin anew. Called once, and never after the rights were closed.
         *
         * @param refusal why the token allows nothing any more; {@code null} when it allows something else now
         */
        void ended(@Nullable RpcException refusal);
    }

    HeldRights(GuardedCalls calls, String token, Rights rights, End end) {
        this.calls = calls;
        this.token = token;
        this.rights = rights;
        this.end = end;
    }

    public Rights rights() {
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

    /** They are needed no longer. */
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
