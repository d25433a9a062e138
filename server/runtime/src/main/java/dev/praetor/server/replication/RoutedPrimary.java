package dev.praetor.server.replication;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reaches the primary datacenter through this server's router. Thread-safe.
 *
 * @param name the primary datacenter
 * @param others supplies the names of all other known datacenters
 */
record RoutedPrimary(String name, Router router, Supplier<List<String>> others) implements Primary {

    @Override
    public boolean isKnown() {
        return others.get().contains(name);
    }

    @Override
    public <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
        return router.call(method, request, Caller.SELF).map(RpcResponse::value);
    }
}
