package dev.praetor.server.replication;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Method;

/** Sends RPCs to the servers of the primary datacenter. Thread-safe. */
@FunctionalInterface
public interface Primary {

    /**
     * Sends an RPC without retrying.
     *
     * @param request must name the primary datacenter
     * @return fails with {@link dev.praetor.protocol.RpcException} if the RPC is rejected or no server is reachable
     */
    <Q, R> Reply<R> call(Method<Q, R> method, Q request);

    /** Returns whether any server of the primary datacenter has been discovered. */
    default boolean isKnown() {
        return true;
    }
}
