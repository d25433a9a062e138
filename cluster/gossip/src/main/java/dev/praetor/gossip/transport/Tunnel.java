package dev.praetor.gossip.transport;

import io.netty.channel.Channel;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Connects a WAN pool to the members of other datacenters through mesh gateways. Thread-safe and non-blocking. */
public interface Tunnel {

    /** What a connection carries. */
    enum Kind {
        /** Any number of packets in one direction, each preceded by its length in four bytes. */
        PACKETS,
        /** One gossip stream. */
        STREAM
    }

    /** Returns the local datacenter, whose members are reached directly. */
    String datacenter();

    /**
     * Opens a connection to a server. Exactly one callback runs.
     *
     * @param node the node name, or {@code *} for any server of the datacenter
     * @param connected runs on the channel's event loop and owns the channel
     */
    void open(String datacenter, String node, Kind kind, Consumer<Channel> connected, Consumer<String> failed);

    /** Sets the owner of inbound connections. It is called on each channel's event loop. */
    void onInbound(BiConsumer<Kind, Channel> acceptor);
}
