package dev.praetor.gossip.transport;

import dev.praetor.base.time.Clock;
import dev.praetor.gossip.swim.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Routes by member name ({@code <node>.<datacenter>}), because the addresses of other datacenters are unreachable and
 * may overlap. Local members are reached directly, and all others through a {@link Tunnel}. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class TunneledTransport implements Transport {

    private static final int MAX_PACKET_SIZE = 65_536;

    /** The limit on servers with an open packet connection. */
    private static final int MAX_LINKS = 4_096;

    private static final int IDLE_SECONDS = 120;

    private final NettyTransport direct;
    private final Tunnel tunnel;
    private final Clock clock;
    private final ConcurrentMap<String, PacketLink> links = new ConcurrentHashMap<>();
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /** @param direct closed with this transport */
    public TunneledTransport(NettyTransport direct, Tunnel tunnel, Clock clock) {
        this.direct = direct;
        this.tunnel = tunnel;
        this.clock = clock;
    }

    @Override
    public InetSocketAddress address() {
        return direct.address();
    }

    @Override
    public void start(Receiver receiver) {
        direct.start(receiver);
        tunnel.onInbound((kind, channel) -> {
            if (kind == Tunnel.Kind.STREAM) {
                direct.accept(channel);
            } else {
                acceptPackets(channel, receiver);
            }
        });
    }

    private void acceptPackets(Channel channel, Receiver receiver) {
        InetSocketAddress from = (InetSocketAddress) channel.remoteAddress();
        channels.add(channel);
        channel.pipeline()
                .addLast(
                        new ReadTimeoutHandler(IDLE_SECONDS),
                        new LengthFieldBasedFrameDecoder(MAX_PACKET_SIZE, 0, Integer.BYTES, 0, Integer.BYTES),
                        new SimpleChannelInboundHandler<ByteBuf>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext context, ByteBuf packet) {
                                receiver.packet(from, ByteBufUtil.getBytes(packet), clock.nanoTime());
                            }

                            @Override
                            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                                context.close();
                            }
                        });
    }

    @Override
    public void send(InetSocketAddress address, byte[] packet) {
        send("", address, packet);
    }

    @Override
    public void send(String member, InetSocketAddress address, byte[] packet) {
        String datacenter = datacenter(member);
        if (datacenter.equals(tunnel.datacenter())) {
            direct.send(address, packet);
            return;
        }
        if (datacenter.isEmpty() || (links.size() >= MAX_LINKS && !links.containsKey(member))) {
            return;
        }
        PacketLink link = links.computeIfAbsent(member, _ -> new PacketLink(ended -> links.remove(member, ended)));
        if (link.send(packet)) {
            tunnel.open(
                    datacenter,
                    node(member),
                    Tunnel.Kind.PACKETS,
                    channel -> {
                        channels.add(channel);
                        link.connected(channel);
                    },
                    reason -> link.failed(member, reason));
        }
    }

    @Override
    public void exchange(
            InetSocketAddress address,
            Supplier<byte[]> message,
            boolean expectResponse,
            Duration timeout,
            Consumer<ExchangeResult> done) {
        exchange("", address, message, expectResponse, timeout, done);
    }

    @Override
    public void exchange(
            String member,
            InetSocketAddress address,
            Supplier<byte[]> message,
            boolean expectResponse,
            Duration timeout,
            Consumer<ExchangeResult> done) {
        String datacenter = datacenter(member);
        if (datacenter.equals(tunnel.datacenter())) {
            direct.exchange(address, message, expectResponse, timeout, done);
            return;
        }
        OutgoingExchange exchange = new OutgoingExchange(address, expectResponse, timeout, done);
        if (datacenter.isEmpty()) {
            exchange.fail(false, "WAN join is disabled when wan federation via mesh gateways is enabled");
            return;
        }
        direct.prepare(
                exchange,
                message,
                bytes -> tunnel.open(
                        datacenter,
                        node(member),
                        Tunnel.Kind.STREAM,
                        channel -> exchange.start(channel, bytes, channels),
                        reason -> exchange.fail(false, reason)));
    }

    /** Returns the datacenter in a member's name, or an empty string if there is none. */
    private static String datacenter(String member) {
        int dot = member.lastIndexOf('.');
        return dot <= 0 ? "" : member.substring(dot + 1);
    }

    private static String node(String member) {
        return member.substring(0, member.lastIndexOf('.'));
    }

    @Override
    public void resolve(String host, Consumer<Resolved> done) {
        direct.resolve(host, done);
    }

    @Override
    public void close() {
        channels.close();
        direct.close();
    }
}
