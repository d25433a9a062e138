package dev.praetor.rpc.client;

import dev.praetor.rpc.ServerAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Locates the mesh gateways that lead to the servers of other datacenters. Thread-safe and non-blocking. */
public interface GatewayRoutes {

    /** Returns whether a server must be reached through a gateway. */
    boolean isBehindGateway(ServerAddress server);

    /** Returns the gateways in order of preference. Their addresses may be unresolved. */
    List<InetSocketAddress> gateways(ServerAddress server);

    /** Resolves the address of a gateway, and calls back on any thread with null if that fails. */
    void resolve(InetSocketAddress gateway, Consumer<@Nullable InetSocketAddress> done);

    /** Records that a gateway did not lead to a server. */
    void failed(ServerAddress server, InetSocketAddress gateway);
}
