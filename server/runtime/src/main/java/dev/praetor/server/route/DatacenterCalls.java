package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.util.List;

/** Sends RPCs to other datacenters. Thread-safe. */
public interface DatacenterCalls {

    /** The error for a request to an unknown datacenter. */
    String NO_PATH = "No path to datacenter";

    /** Returns the sorted names of all other known datacenters. */
    List<String> names();

    /**
     * Sends an RPC to a server in another datacenter. A write that may have arrived is not repeated.
     *
     * @return fails with {@link RpcException}, including when the datacenter is unknown
     */
    <Q, R> Reply<RpcResponse<R>> call(String datacenter, Method<Q, R> method, Q request, Caller caller);

    /** Sends an RPC on this server's own behalf. */
    default <Q, R> Reply<RpcResponse<R>> call(String datacenter, Method<Q, R> method, Q request) {
        return call(datacenter, method, request, Caller.SELF);
    }
}
