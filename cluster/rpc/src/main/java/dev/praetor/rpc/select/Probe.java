package dev.praetor.rpc.select;

import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.ServerAddress;
import org.jspecify.annotations.Nullable;

/** Finds the condition of one server. Thread-safe. */
public interface Probe {
    /**
     * Reports {@code SILENT} if the server does not respond. Otherwise reports {@code RESPONDS}, and later {@code USABLE} if
     * it is.
     *
     * @param full whether to read from the server and through it, even if it knows a leader. Asking for the leader is
     *     cheaper, and exempt from rate limits
     */
    void examine(ServerAddress server, boolean full, Listener listener);

    /** Returns whether a server is usable, is below its rate limit, and has the route that a rejected call needs. A failure means no. */
    Reply<Boolean> canServe(ServerAddress server, Rejection rejection);

    @FunctionalInterface
    interface Listener {
        /** {@code lags} is whether the server reports an outdated state, or {@code null} if this step does not tell. */
        void showed(Condition condition, @Nullable Boolean lags);
    }
}
