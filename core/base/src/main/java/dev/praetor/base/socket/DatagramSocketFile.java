package dev.praetor.base.socket;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * A Unix datagram socket connection, which the JDK does not support. Not thread-safe. Owns an event loop until it is
 * closed.
 */
public final class DatagramSocketFile implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 5;

    private final EventLoopGroup loop;
    private final Channel channel;

    private DatagramSocketFile(EventLoopGroup loop, Channel channel) {
        this.loop = loop;
        this.channel = channel;
    }

    /**
     * Connects to a socket.
     *
     * @param path the socket's path; an abstract name starts with a NUL character
     * @throws IOException if nothing listens there or the platform lacks such sockets
     */
    public static DatagramSocketFile connect(String path) throws IOException, InterruptedException {
        if (!Epoll.isAvailable()) {
            throw new IOException("this platform does not support Unix datagram sockets");
        }
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("datagrams", true), EpollIoHandler.newFactory());
        try {
            ChannelFuture connected = new Bootstrap()
                    .group(loop)
                    .channel(EpollDomainDatagramChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(new DomainSocketAddress(path));
            await(connected);
            return new DatagramSocketFile(loop, connected.channel());
        } catch (IOException | InterruptedException failure) {
            shutDown(loop);
            throw failure;
        }
    }

    /**
     * Sends a message, blocking while the receiver's buffer is full.
     *
     * @throws IOException if the receiver is gone or the send times out
     */
    public void send(byte[] message) throws IOException, InterruptedException {
        await(channel.writeAndFlush(Unpooled.wrappedBuffer(message)));
    }

    private static void await(ChannelFuture step) throws IOException, InterruptedException {
        if (!step.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException("timeout");
        }
        Throwable cause = step.cause();
        if (cause != null) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the end of the loop
    private static void shutDown(EventLoopGroup loop) {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        shutDown(loop);
    }
}
