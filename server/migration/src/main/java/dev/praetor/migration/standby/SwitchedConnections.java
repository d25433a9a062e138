package dev.praetor.migration.standby;

import dev.praetor.grpc.Methods;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.client.Dialer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes gRPC clients follow the cluster that has the current state. When that changes, connections to the external
 * ports are closed, and calls on the server port end. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
public final class SwitchedConnections {
    private final RequestSwitch requests;
    private final SwitchedStreams streams;

    /** Whether each connection was assigned while requests were relayed. */
    private final Map<Channel, Boolean> assigned = new ConcurrentHashMap<>();

    SwitchedConnections(RequestSwitch requests, ConsulLeader leader) {
        this.requests = requests;
        this.streams = new SwitchedStreams(requests, leader);
    }

    /** Returns the handler for an external port, which uses {@code standby} while requests are relayed. */
    public ChannelTakeover externalPort(ChannelTakeover local, ChannelTakeover standby) {
        return (channel, origin) -> {
            boolean relayed = requests.route().relayed();
            (relayed ? standby : local).takeOver(channel, origin);
            assigned.put(channel, relayed);
            channel.closeFuture().addListener(_ -> assigned.remove(channel));
            closeIfOutdated(channel, relayed);
        };
    }

    /** Returns the methods for the server port. */
    public Methods serverPort(Methods local, Dialer dialer) {
        return streams.over(local, dialer);
    }

    void routeChanged() {
        assigned.forEach(this::closeIfOutdated);
        streams.routeChanged();
    }

    private void closeIfOutdated(Channel channel, boolean relayed) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (relayed != requests.route().relayed() && first != null) {
            // Bypass the HTTP/2 handler, which would wait for the streams to end.
            first.close();
        }
    }
}
