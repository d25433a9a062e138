package dev.praetor.migration.standby;

import dev.praetor.rpc.SnapshotExchange;
import java.io.Closeable;
import java.io.InputStream;

/** A snapshot that a Consul server is sending. Any thread may close it to abort the transfer. */
public record Download(long index, SnapshotExchange exchange) implements Closeable {
    public InputStream archive() {
        return exchange.input();
    }

    @Override
    public void close() {
        exchange.close();
    }
}
