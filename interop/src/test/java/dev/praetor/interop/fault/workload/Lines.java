package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpLine;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A client's connections, one per server. Owned by the client's thread. */
final class Lines implements AutoCloseable {

    private final Way way;
    private final Map<String, HttpLine> open = new HashMap<>();

    Lines(Way way) {
        this.way = way;
    }

    /** Returns the connection to a random server. */
    HttpLine any(SplittableRandom random) {
        return to(random.nextInt(way.asked().servers().size()));
    }

    /** Returns the connection to the server with this index, modulo the number of servers. */
    HttpLine to(int number) {
        List<ServerProcess> servers = way.asked().servers();
        ServerProcess server = servers.get(number % servers.size());
        return open.computeIfAbsent(server.name(), _ -> way.asked().line(server, way.datacenter()));
    }

    @Override
    public void close() {
        open.values().forEach(HttpLine::close);
    }
}
