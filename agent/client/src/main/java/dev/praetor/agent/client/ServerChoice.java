package dev.praetor.agent.client;

import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerRebalancer;
import dev.praetor.server.route.ServerClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The servers that a client agent knows, one of which gets its new calls. Thread-safe. */
public interface ServerChoice extends ServerClient.Destination, ServerRebalancer.Servers {

    /** Like {@link #server}, but returns {@code null} instead of failing, and reports nothing. */
    @Nullable
    ServerAddress current();

    /** Returns the addresses that are worth probing now, in that order. They may include the current server's. */
    List<ServerAddress> alternatives();

    /** Returns the approximate number of agents in the datacenter. */
    int members();

    /** Logs the failure. */
    @Override
    default void failed(ServerAddress server, String method, String reason) {
        LoggerFactory.getLogger("agent.client")
                .atError()
                .addKeyValue("method", method)
                .addKeyValue("server", server.hostAndPort())
                .addKeyValue("error", reason)
                .log("RPC failed to server");
    }

    /** Keeps new calls away from a server that has gone bad, until it is preferred again. */
    default void avoid(ServerAddress server) {}

    /** Replaces the connection to a load balancer, which may then lead to another server. */
    default void reconnect(ServerAddress server) {}
}
