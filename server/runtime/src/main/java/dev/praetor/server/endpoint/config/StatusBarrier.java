package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Delays a read of API gateways or routes until the leader has written their status. That write changes an entry's
 * {@code ModifyIndex}, so a client that read the entry too early would lose its next check-and-set. Thread-safe.
 */
final class StatusBarrier {

    private static final Set<String> KINDS =
            Set.of(APIGatewayConfigEntry.KIND, HTTPRouteConfigEntry.KIND, TCPRouteConfigEntry.KIND);

    private final Supplier<Reply<Void>> statusWritten;

    /** @param statusWritten completes once the status reflects all committed writes */
    StatusBarrier(Supplier<Reply<Void>> statusWritten) {
        this.statusWritten = statusWritten;
    }

    /** Stale reads and blocking queries are not delayed. */
    <T> Reply<T> read(ConfigEntryQuery request, Supplier<Reply<T>> read) {
        if (!KINDS.contains(request.kind())
                || request.options().allowStale()
                || request.options().minQueryIndex() > 0) {
            return read.get();
        }
        return statusWritten.get().then(_ -> read.get());
    }
}
