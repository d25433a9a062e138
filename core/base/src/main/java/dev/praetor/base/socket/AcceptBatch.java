package dev.praetor.base.socket;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;

/**
 * Makes a listener accept several connections in each pass of its event loop. A pass serves every open connection that
 * has a request, so on a busy loop, a burst of new ones would otherwise wait many times longer than those.
 *
 * <p>With epoll, Netty 4.2 accepts only one by default. It passes the new file descriptor to its check for a short read,
 * as the number of bytes read, and concludes that nothing else is waiting.
 */
public final class AcceptBatch {

    /** Netty's limit for its other transports. It keeps a flood of new connections from delaying the open ones. */
    private static final int SIZE = 16;

    private AcceptBatch() {}

    /** Returns its argument. */
    public static ServerBootstrap enable(ServerBootstrap listener) {
        return listener.option(
                ChannelOption.RECVBUF_ALLOCATOR,
                new ServerChannelRecvByteBufAllocator()
                        .respectMaybeMoreData(false)
                        .maxMessagesPerRead(SIZE));
    }
}
