package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A client's connections, one per server. Owned by the client's thread. */
final class Connections implements AutoCloseable {

    private final ClientRoute route;
    private final Map<String, HttpConnection> open = new HashMap<>();

    Connections(ClientRoute route) {
        this.route = route;
    }

    /** Returns the connection to a random server. */
    HttpConnection any(SplittableRandom random) {
        return to(random.nextInt(route.requested().servers().size()));
    }

    /** Returns the connection to the server with this index, modulo the number of servers. */
    HttpConnection to(int number) {
        List<ServerProcess> servers = route.requested().servers();
        ServerProcess server = servers.get(number % servers.size());
        return open.computeIfAbsent(server.name(), _ -> route.requested().connect(server, route.datacenter()));
    }

    @Override
    public void close() {
        open.values().forEach(HttpConnection::close);
    }
}
