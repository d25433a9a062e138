package dev.praetor.rpc;

import java.io.IOException;

/** Serves snapshot connections (first byte 5). */
@FunctionalInterface
public interface SnapshotRpcHandler {

    /**
     * Serves one connection. It reads the request with {@link SnapshotExchange#readValue}, followed by the snapshot for
     * a restore, then writes the response, followed by the snapshot for a save. Runs on its own virtual thread and may
     * block. The exchange is closed on return. An exception aborts the connection without a half-close, so that partial
     * data does not look complete.
     */
    void serve(SnapshotExchange exchange) throws IOException;
}
