package dev.praetor.server.members;

import dev.praetor.rpc.ServerAddress;
import java.util.List;

/** Lets a client agent look for another server when the current one seems not to respond. Thread-safe. */
public interface ServerFailover {

    /** Returns the addresses that are worth probing now, in that order. They may include the current server's. */
    List<ServerAddress> alternatives();

    /** Sends the next request, and those after it, to a server that responded. */
    void prefer(ServerAddress server);
}
