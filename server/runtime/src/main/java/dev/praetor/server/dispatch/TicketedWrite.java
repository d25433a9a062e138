package dev.praetor.server.dispatch;

import dev.praetor.protocol.auth.Permissions;
import org.jspecify.annotations.Nullable;

/** Implements a method whose routing is {@linkplain dev.praetor.protocol.Routing#ticketed ticketed}. */
public interface TicketedWrite<Q, R> extends ServiceMethod<Q, R> {

    /**
     * Returns the response to a command that was applied. A repeat runs only this method, and the original may have
     * been canceled. So work that must follow the command, such as starting a timer, belongs in a commit listener.
     *
     * @param result the state machine's result, which is not a rejection
     */
    R responseTo(@Nullable Object result, Permissions permissions);

    /** Returns false if the command cannot fail, so that a result that was too large for its receipt is not missed. */
    default boolean needsResult() {
        return true;
    }

    /** Returns the text that precedes the state machine's rejections. */
    default String errorPrefix() {
        return "";
    }
}
