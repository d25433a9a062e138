package dev.praetor.consensus.jraft.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Server ports on 127.0.0.1 that accept only Raft, and the connections between them. A partition behaves like packet
 * loss on TCP: neither side is notified, and the data arrives once the partition heals.
 */
@SuppressWarnings("FutureReturnValueIgnored") // as on a real network, losses are not reported
public final class LoopbackNetwork implements AutoCloseable {

    private static final byte RAFT = 1;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            2, Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    private final Map<String, String> addresses = new ConcurrentHashMap<>();
    private final Map<String, Channel> listeners = new ConcurrentHashMap<>();
    private final Set<String> isolated = ConcurrentHashMap.newKeySet();
    private final Set<List<String>> rejected = ConcurrentHashMap.newKeySet();
    private final Set<PartitionHandler> partitionHandlers = ConcurrentHashMap.newKeySet();

    /** Returns a member's address, or an empty string if it has never listened. */
    public String address(String memberId) {
        return addresses.getOrDefault(memberId, "");
    }

    /** Opens a port for a member, replacing any previous one. Raft connections are passed to the acceptor. */
    public String listen(String memberId, Consumer<Channel> acceptor) throws InterruptedException {
        return listen(memberId, 0, acceptor);
    }

    /** Opens a specific port for a member. */
    public String listen(String memberId, int port, Consumer<Channel> acceptor) throws InterruptedException {
        close(memberId);
        Channel listener = new ServerBootstrap()
                .group(loops)
                .channel(Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new FirstByte(acceptor));
                    }
                })
                .bind(new InetSocketAddress("127.0.0.1", port))
                .sync()
                .channel();
        listeners.put(memberId, listener);
        InetSocketAddress bound = (InetSocketAddress) listener.localAddress();
        String address = "127.0.0.1:" + bound.getPort();
        addresses.put(memberId, address);
        return address;
    }

    /** Closes a member's port but keeps its address. */
    public void close(String memberId) throws InterruptedException {
        Channel old = listeners.remove(memberId);
        if (old != null) {
            old.close().sync();
        }
    }

    private static final class FirstByte extends ByteToMessageDecoder {

        private final Consumer<Channel> acceptor;

        FirstByte(Consumer<Channel> acceptor) {
            this.acceptor = acceptor;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readByte() != RAFT) {
                context.close();
                return;
            }
            acceptor.accept(context.channel());
            context.pipeline().remove(this);
        }
    }

    /** Returns the dialer for a member. */
    public RaftDialer dialer(String from) {
        return (to, address, loop) -> dial(from, to, address, loop);
    }

    private Future<Channel> dial(String from, String to, String address, EventLoop loop) {
        Promise<Channel> result = loop.newPromise();
        if (isolated.contains(from) || isolated.contains(to)) {
            // The connection attempt never completes.
            return result;
        }
        if (rejected.contains(List.of(from, to))) {
            return result.setFailure(new ConnectException("Connection refused"));
        }
        int colon = address.lastIndexOf(':');
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new PartitionHandler(from, to))
                .connect(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        connecting.addListener(done -> {
            if (!connecting.isSuccess()) {
                result.tryFailure(connecting.cause());
                return;
            }
            ByteBuf first = connecting.channel().alloc().buffer(1).writeByte(RAFT);
            connecting.channel().writeAndFlush(first);
            if (!result.trySuccess(connecting.channel())) {
                connecting.channel().close();
            }
        });
        return result;
    }

    /** Partitions a member from all others. */
    public void isolate(String memberId) {
        isolated.add(memberId);
    }

    /** Acts as a firewall that resets the connections that one member opens to another, but not the reverse. */
    public void reject(String from, String to) {
        rejected.add(List.of(from, to));
        partitionHandlers.stream()
                .filter(handler -> handler.from.equals(from) && handler.to.equals(to))
                .forEach(handler -> handler.context.close());
    }

    /** Undoes every {@link #isolate} and {@link #reject}. */
    public void heal() {
        rejected.clear();
        isolated.clear();
        partitionHandlers.forEach(PartitionHandler::release);
    }

    /** Buffers traffic in both directions while either end is isolated. Installed at the dialing end. */
    private final class PartitionHandler extends io.netty.channel.ChannelDuplexHandler {

        private final String from;
        private final String to;
        private final List<Object> incoming = new ArrayList<>();
        private final List<Object> outgoing = new ArrayList<>();
        private ChannelHandlerContext context;

        PartitionHandler(String from, String to) {
            this.from = from;
            this.to = to;
        }

        private boolean isPartitioned() {
            return isolated.contains(from) || isolated.contains(to);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext added) {
            context = added;
            partitionHandlers.add(this);
        }

        @Override
        public void channelRead(ChannelHandlerContext reading, Object message) {
            if (isPartitioned() || !incoming.isEmpty()) {
                incoming.add(message);
                return;
            }
            reading.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext writing, Object message, io.netty.channel.ChannelPromise promise) {
            if (isPartitioned() || !outgoing.isEmpty()) {
                outgoing.add(message);
                return;
            }
            writing.write(message, promise);
        }

        @Override
        public void channelInactive(ChannelHandlerContext closed) {
            partitionHandlers.remove(this);
            incoming.forEach(ReferenceCountUtil::release);
            outgoing.forEach(ReferenceCountUtil::release);
            incoming.clear();
            outgoing.clear();
            closed.fireChannelInactive();
        }

        void release() {
            context.executor().execute(() -> {
                outgoing.forEach(context::write);
                context.flush();
                outgoing.clear();
                List<Object> held = List.copyOf(incoming);
                incoming.clear();
                held.forEach(context::fireChannelRead);
            });
        }
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
