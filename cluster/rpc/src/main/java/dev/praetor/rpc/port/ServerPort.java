package dev.praetor.rpc.port;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.SocketErrors;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.socket.TcpOptions;
import dev.praetor.base.time.Clock;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.TransportSecurity;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The server port ({@code ports.server}, 8300): one listener for RPC, Raft and snapshots (wire-rpc.md section 1).
 * Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class ServerPort implements AutoCloseable {

    private static final int BACKLOG = 1024;

    private final Loops loops;
    private final Supplier<PortLimits> limits;
    private final TransportSecurity security;
    private final RpcObserver observer;
    private final Dispatch dispatch;
    private final PortServices services;
    private final ConnectionSlots slots = new ConnectionSlots(HeapPool.of(HeapShare.RPC_CONNECTIONS));
    private final Rejections rejections = new Rejections();
    private final ThreadPoolExecutor handshakeThreads = newHandshakeThreads();
    private final HandshakeScheduler handshakes = new HandshakeScheduler(handshakeThreads, Clock.SYSTEM);
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /**
     * Creates an unbound port.
     *
     * @param limits consulted for every connection, so that a reload applies to the next one
     */
    public ServerPort(
            Loops loops,
            PortServices services,
            Supplier<PortLimits> limits,
            TransportSecurity security,
            RpcObserver observer) {
        this.loops = loops;
        this.limits = limits;
        this.security = security;
        this.observer = observer;
        this.services = services;
        this.dispatch = new Dispatch(services, security, observer);
    }

    /** Handshakes may use half of the cores, which leaves the rest for Raft and for requests. */
    private static ThreadPoolExecutor newHandshakeThreads() {
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("rpc-handshake", true));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /**
     * Listens on an address.
     *
     * @return the bound address, including the chosen port if 0 was requested
     * @throws IOException if the address cannot be bound
     */
    public InetSocketAddress bind(InetSocketAddress address) throws IOException {
        ServerBootstrap bootstrap = TcpOptions.server(loops.group())
                .channel(loops.serverChannel())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childHandler(new Acceptor());
        try {
            Channel listener = bootstrap.bind(address).sync().channel();
            channels.add(listener);
            return (InetSocketAddress) listener.localAddress();
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while binding " + GoAddress.text(address), cause);
        } catch (Exception cause) {
            throw new IOException(
                    "listen tcp " + GoAddress.text(address) + ": bind: " + SocketErrors.reason(cause), cause);
        }
    }

    /** Returns the number of connections that count against a source address. */
    public int connectionsOf(InetAddress client) {
        return slots.of(client);
    }

    /** Returns whether TLS handshakes arrive faster than they finish, so that some clients cannot connect. */
    public boolean hasHandshakeBacklog() {
        return handshakes.hasBacklog();
    }

    /** Stops listening, closes all connections and cancels the calls in flight. Idempotent. */
    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
        handshakeThreads.shutdown();
    }

    /** Sets up an accepted connection, or closes it if the client is over its limit. */
    private final class Acceptor extends ChannelInitializer<Channel> {

        @Override
        protected void initChannel(Channel channel) {
            if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
                // The client has already disconnected.
                channel.close();
                return;
            }
            InetAddress client = remote.getAddress();
            PortLimits current = limits.get();
            ConnectionSlots.Slot slot = slots.newSlot(current.connectionsPerClient(), services.isServer(client));
            channel.closeFuture().addListener(_ -> slot.close());
            String rejection = slot.open(client);
            if (rejection != null) {
                rejections.log(channel, rejection);
                channel.close();
                return;
            }
            channels.add(channel);
            observer.accepted();
            channel.pipeline()
                    .addLast(new FirstByte(
                            security,
                            dispatch,
                            handshakes,
                            rejections,
                            slot,
                            current.handshakeTimeout().toMillis()));
        }
    }
}
