package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.answer.Lookup;
import dev.praetor.base.reply.DestinationSlots;
import dev.praetor.base.reply.Reply;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/**
 * Bounds the DNS queries that wait for each destination. A prepared query is a destination of its own, because it may
 * fail over to a silent datacenter. Templates allow any number of query names, so they have a separate pool. Imported
 * services are local data, so no query waits for a peer. Thread-safe.
 */
final class QuerySlots {

    static final int MAX_READS = 8192;

    /** Each of these holds a socket. */
    private static final int MAX_RECURSIONS = 4096;

    private final DestinationSlots datacenters = new DestinationSlots(MAX_READS);
    private final DestinationSlots preparedQueries = new DestinationSlots(MAX_READS);
    private final DestinationSlots recursors = new DestinationSlots(MAX_RECURSIONS);

    <T> Reply<T> read(String datacenter, Supplier<Reply<T>> call) {
        return datacenters.run(datacenter, 1, call, () -> full("datacenter " + datacenter));
    }

    <T> Reply<T> execute(Lookup.Prepared query, Supplier<Reply<T>> call) {
        return preparedQueries.run(query, 1, call, () -> full("prepared query " + query.idOrName()));
    }

    <T> Reply<T> recurse(InetSocketAddress recursor, Supplier<Reply<T>> call) {
        return recursors.run(recursor, 1, call, () -> full("recursor " + recursor));
    }

    private static DroppedException full(String destination) {
        return new DroppedException("too many queries are waiting for " + destination);
    }
}
