package dev.praetor.server.replication;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.route.DatacenterCalls;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the primary datacenter through this server's router, which is created after this object's users. Thread-safe.
 */
final class RoutedPrimary implements Primary, Router {

    private final String name;
    private volatile @Nullable Router router;
    private volatile Supplier<List<String>> datacenters = List::of;

    /**
     * @param name the primary datacenter
     */
    RoutedPrimary(String name) {
        this.name = name;
    }

    /** Sets the router and the source of datacenter names. Calls fail until then. */
    void attach(Router newRouter, Supplier<List<String>> others) {
        datacenters = others;
        router = newRouter;
    }

    /** Returns the names of all other known datacenters. */
    List<String> others() {
        return datacenters.get();
    }

    @Override
    public boolean isKnown() {
        return others().contains(name);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Router current = router;
        return current == null
                ? Reply.failed(new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, DatacenterCalls.NO_PATH))
                : current.call(method, request, caller);
    }

    @Override
    public <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
        return call(method, request, Caller.SELF).map(RpcResponse::value);
    }
}
