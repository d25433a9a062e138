package dev.praetor.rpc.stream;

import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.SnapshotRpcHandler;
import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves snapshot connections (first byte 5), each on its own virtual thread. */
public final class SnapshotConnectionRunner {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc");

    private SnapshotConnectionRunner() {}

    /** Starts serving a connection. Call on its event loop. */
    public static void serve(Channel channel, SnapshotRpcHandler handler, CallOrigin origin) {
        SnapshotChannel exchange = SnapshotChannel.over(channel, origin);
        Thread.ofVirtual().name("archive-" + origin.address()).start(() -> run(exchange, handler));
    }

    private static void run(SnapshotChannel exchange, SnapshotRpcHandler handler) {
        try {
            handler.serve(exchange);
            exchange.output().close();
            exchange.close();
        } catch (Exception cause) {
            LOG.atError()
                    .addKeyValue("conn", exchange.origin().from())
                    .addKeyValue("error", String.valueOf(cause.getMessage()))
                    .log("Snapshot RPC error");
            exchange.abort();
        }
    }
}
