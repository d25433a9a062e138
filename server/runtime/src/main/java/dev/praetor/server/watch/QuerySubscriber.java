package dev.praetor.server.watch;

import dev.praetor.protocol.RpcResponse;
import dev.praetor.state.Indexed;

/**
 * Receives a query's current result and every change to it. Called sequentially on the watch threads; must not block.
 */
public interface QuerySubscriber<T> {

    /** Delivers a result with a higher index than the previous one. Intermediate results may be skipped. */
    void changed(RpcResponse<Indexed<T>> result);

    /** Called when the whole state is replaced, for example by a restore. No further calls follow. */
    void replaced();

    /** Called when the query fails. No further calls follow. */
    void failed(Throwable cause);
}
