package dev.praetor.migration.standby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.Leadership;
import dev.praetor.gossip.Member;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.watch.WatchSettings;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each server answers with its initial, followed by the byte that the peer sent. */
@Timeout(60)
final class PeerPipesTest {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final RequestSwitch requests = new RequestSwitch(
            clock,
            timers,
            Runnable::run,
            new CallTimes(() -> Duration.ofMinutes(1), Duration.ofSeconds(7), WatchSettings.DEFAULT.queryTimes()),
            1 << 20);
    private final Channel consul = listen(channel -> respond(channel, 'c'));
    private final Channel praetorLeader = listen(channel -> respond(channel, 'p'));
    private final LanServers servers =
            new LanServers("dc1", () -> List.of(member(1, consul), member(2, praetorLeader)));
    private volatile Leadership leadership = new Leadership(1, TwoClusters.id(3), true);
    private volatile boolean ready = true;
    private final PeerPipes pipes = new PeerPipes(
            requests, () -> Objects.requireNonNull(servers.server(TwoClusters.id(1))), servers, () -> leadership);
    private final Semaphore accepted = new Semaphore(0);
    private final Channel self = listen(channel -> {
        pipes.accept(channel, () -> ready, () -> respond(channel, 's'));
        accepted.release();
    });

    PeerPipesTest() {
        servers.refresh();
    }

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void leadsToTheLeaderThatIsInCharge() throws IOException {
        assertThat(response(dial())).isEqualTo("c!");
        requests.setRoute(new Route(false, false));
        assertThat(response(dial())).isEqualTo("s!");
        leadership = new Leadership(2, TwoClusters.id(2), false);
        assertThat(response(dial())).isEqualTo("p!");
    }

    @Test
    void waitsForTheEndOfAHoldAndForTheCertificate() throws IOException {
        requests.setRoute(new Route(true, true));
        ready = false;
        Socket peer = dial();
        requests.setRoute(new Route(false, false));
        timers.advance(Duration.ofSeconds(1));
        // Only a connection that was still waiting can reach this leader.
        leadership = new Leadership(2, TwoClusters.id(2), false);
        timers.advance(Duration.ofSeconds(1));
        assertThat(response(peer)).isEqualTo("p!");
    }

    @Test
    void respondsItselfIfTheLeaderIsUnreachable() throws IOException {
        consul.close().syncUninterruptibly();
        assertThat(response(dial())).isEqualTo("s!");
    }

    private Socket dial() throws IOException {
        Socket peer = new Socket(InetAddress.getLoopbackAddress(), port(self));
        peer.setSoTimeout(50_000);
        peer.getOutputStream().write('!');
        accepted.acquireUninterruptibly();
        return peer;
    }

    private static String response(Socket peer) throws IOException {
        try (peer) {
            return new String(peer.getInputStream().readNBytes(2), StandardCharsets.US_ASCII);
        }
    }

    private static void respond(Channel channel, char name) {
        channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf input) {
                var _ = context.writeAndFlush(Unpooled.buffer().writeByte(name).writeBytes(input));
            }
        });
    }

    private Channel listen(Consumer<Channel> acceptor) {
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        acceptor.accept(channel);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
    }

    private static Member member(int number, Channel listener) {
        return ServerTags.member(
                "server-" + number,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), number),
                new ServerTags("dc1", TwoClusters.id(number), number, 0, port(listener), 0, false, 0, true, false)
                        .lan());
    }

    private static int port(Channel listener) {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }
}
