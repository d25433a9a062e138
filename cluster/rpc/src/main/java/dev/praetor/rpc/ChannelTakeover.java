package dev.praetor.rpc;

import io.netty.channel.Channel;

/** Takes over a server port connection for a specific protocol, such as Raft. */
@FunctionalInterface
public interface ChannelTakeover {

    /**
     * Receives a connection whose protocol byte has been consumed. Any TLS handler stays in the pipeline. Called on the
     * channel's event loop; handlers appended to the pipeline before this returns see all remaining bytes. The
     * implementation becomes responsible for closing the connection and for its timeouts and limits.
     *
     * @param origin the peer, whose per-client connection limit includes this channel until it closes
     */
    void takeOver(Channel channel, CallOrigin origin);
}
