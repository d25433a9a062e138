package dev.praetor.grpc.http2;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections that have no {@link GrpcPort} yet, because the server name in their TLS hello selects it.
 * Without this, clients that send nothing would escape the limits per address. Thread-safe.
 */
public final class PendingConnections {

    private final PortBudget budget;

    public PendingConnections(GrpcLimits limits) {
        budget = new PortBudget(limits);
    }

    /**
     * Counts a connection until it closes or the returned action runs.
     *
     * @return {@code null} if the connection exceeds a limit; the caller must then close it
     */
    public @Nullable Runnable admit(Channel channel, InetSocketAddress remote) {
        String client = PortBudget.clientOf(remote);
        if (budget.connect(client, ConnectionMemory.IDLE) != null) {
            return null;
        }
        AtomicBoolean counted = new AtomicBoolean(true);
        Runnable release = () -> {
            if (counted.getAndSet(false)) {
                budget.disconnect(client, ConnectionMemory.IDLE);
            }
        };
        channel.closeFuture().addListener(_ -> release.run());
        return release;
    }
}
