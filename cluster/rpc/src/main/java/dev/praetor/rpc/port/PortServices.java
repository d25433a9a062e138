package dev.praetor.rpc.port;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.SnapshotRpcHandler;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The handlers for each protocol on a server port. Register them before binding the port. A protocol without a handler
 * is treated as unknown, and its connections are closed.
 */
public final class PortServices {

    private final CallHandler calls;

    @GuardedBy("this")
    private final Map<PortProtocol, ChannelTakeover> takeovers = new EnumMap<>(PortProtocol.class);

    private volatile @Nullable SnapshotRpcHandler snapshots;
    private volatile Predicate<InetAddress> servers = _ -> false;

    /**
     * @param calls handles all RPCs, whatever their transport
     */
    public PortServices(CallHandler calls) {
        this.calls = calls;
    }

    /** Registers the handler for Raft, gRPC or WAN gossip connections. */
    public synchronized PortServices takeover(PortProtocol protocol, ChannelTakeover takeover) {
        takeovers.put(protocol, takeover);
        return this;
    }

    /** Sets the handler for snapshot connections. */
    public PortServices snapshots(SnapshotRpcHandler handler) {
        snapshots = handler;
        return this;
    }

    /** Names the addresses of the other servers, which can connect even while client agents overload the port. */
    public PortServices servers(Predicate<InetAddress> isServer) {
        servers = isServer;
        return this;
    }

    boolean isServer(InetAddress address) {
        return servers.test(address);
    }

    CallHandler calls() {
        return calls;
    }

    @Nullable
    SnapshotRpcHandler snapshots() {
        return snapshots;
    }

    synchronized @Nullable ChannelTakeover takeover(PortProtocol protocol) {
        return takeovers.get(protocol);
    }
}
