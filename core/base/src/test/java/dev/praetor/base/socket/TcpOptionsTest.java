package dev.praetor.base.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollSocketChannelConfig;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TcpOptionsTest {

    @Test
    void bothEndsProbeAnIdleConnection() throws Exception {
        assumeTrue(Epoll.isAvailable(), "needs epoll");
        EventLoopGroup group = new SleepingEventLoopGroup(1, "test", EpollIoHandler.newFactory());
        try {
            CompletableFuture<Channel> accepted = new CompletableFuture<>();
            Channel listener = TcpOptions.server(group)
                    .channel(EpollServerSocketChannel.class)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            accepted.complete(channel);
                        }
                    })
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            Channel dialed = TcpOptions.client(group.next())
                    .channel(EpollSocketChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(listener.localAddress())
                    .sync()
                    .channel();
            for (Channel end : List.of(dialed, accepted.get())) {
                EpollSocketChannelConfig socket = (EpollSocketChannelConfig) end.config();
                assertThat(socket.isTcpNoDelay()).isTrue();
                assertThat(socket.isKeepAlive()).isTrue();
                assertThat(socket.getTcpKeepIdle()).isEqualTo(30);
                assertThat(socket.getTcpKeepIntvl()).isEqualTo(15);
                assertThat(socket.getTcpKeepCnt()).isEqualTo(9);
            }
        } finally {
            group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    @Test
    void aListenerAcceptsABoundedBatchInOnePassOfItsLoop() throws Exception {
        assumeTrue(Epoll.isAvailable(), "needs epoll");
        EventLoopGroup group = new SleepingEventLoopGroup(1, "test", EpollIoHandler.newFactory());
        try {
            FirstBatch batch = new FirstBatch();
            Channel listener = TcpOptions.server(group)
                    .channel(EpollServerSocketChannel.class)
                    .option(ChannelOption.AUTO_READ, false)
                    .handler(batch)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {}
                    })
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            for (int waiting = 0; waiting < 40; waiting++) {
                // A connection stays in the backlog after its client has closed it.
                SocketChannel.open(listener.localAddress()).close();
            }
            listener.config().setAutoRead(true);
            assertThat(batch.size.get()).isEqualTo(16);
        } finally {
            group.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    private static final class FirstBatch extends ChannelInboundHandlerAdapter {
        final CompletableFuture<Integer> size = new CompletableFuture<>();
        private int accepted;

        @Override
        public void channelRead(ChannelHandlerContext context, Object connection) {
            accepted++;
            context.fireChannelRead(connection);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            size.complete(accepted);
        }
    }
}
