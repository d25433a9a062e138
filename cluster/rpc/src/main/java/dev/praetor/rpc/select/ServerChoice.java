package dev.praetor.rpc.select;

import dev.praetor.rpc.ServerAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The servers of one datacenter that an agent knows, one of which gets its new calls. Thread-safe. */
public interface ServerChoice extends Destination, ServerRebalancer.Servers {

    /** Like {@link #server}, but returns {@code null} instead of failing, and reports nothing. */
    @Nullable
    ServerAddress current();

    /** Returns the addresses that are worth probing now, in that order. They may include the current server's. */
    List<ServerAddress> alternatives();

    /** Returns the approximate number of agents in the datacenter. */
    int members();

    /** Returns whether a crashed server's agents reconnect gradually, which a search must not preempt. */
    default boolean spreadsReconnects() {
        return false;
    }

    /** Replaces the connection to a load balancer, which may then lead to another server. */
    default void reconnect(ServerAddress server) {}
}
