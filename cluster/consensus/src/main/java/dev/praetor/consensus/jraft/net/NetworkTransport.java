package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.AddressBook;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries one member's Raft messages over connections between server ports. Each direction has one connection for
 * control messages and one for data, on separate event loops, so that heartbeats and elections never queue behind data.
 *
 * <p>After the first byte 0x01, a connection starts with a {@link HandshakeRequest} and a {@link HandshakeResponse},
 * followed by {@link Frames}. Members of another cluster or datacenter are rejected and logged.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class NetworkTransport implements RaftTransport, AutoCloseable {

    private final String datacenter;
    private final AddressBook addresses;
    private final RaftDialer dialer;
    private final EventLoopGroup controlLoop = loop("raft-control");
    private final EventLoopGroup dataLoop = loop("raft-data");
    private final RejectionLog rejections = new RejectionLog();
    private final Map<String, OutboundLane> control = new ConcurrentHashMap<>();
    private final Map<String, OutboundLane> data = new ConcurrentHashMap<>();

    private final AtomicBoolean closed = new AtomicBoolean();
    private final ChannelGroup accepted = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    private record LocalMember(Handshake handshake, Handler handler, AtomicBoolean open) {}

    /** Stops forwarding once the member is unregistered. */
    private record WhileOpen(Handler handler, AtomicBoolean open) implements Handler {

        @Override
        public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
            if (open.get()) {
                handler.handle(from, kind, request, response);
            }
        }

        @Override
        public void closed(String from) {
            if (open.get()) {
                handler.closed(from);
            }
        }
    }

    private volatile @Nullable LocalMember localMember;

    public NetworkTransport(String datacenter, AddressBook addresses, RaftDialer dialer) {
        this.datacenter = datacenter;
        this.addresses = addresses;
        this.dialer = dialer;
    }

    private static EventLoopGroup loop(String name) {
        IoHandlerFactory handlers = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), handlers);
    }

    /**
     * Takes over an inbound Raft connection whose first byte has been consumed. Call on the channel's event loop. The
     * connection is closed immediately if no member is registered.
     */
    public void accept(Channel channel) {
        LocalMember member = localMember;
        if (member == null || !member.open().get()) {
            channel.close();
            return;
        }
        accepted.add(channel);
        FrameReader reader = new FrameReader();
        channel.pipeline()
                .addLast(
                        reader,
                        new InboundConnection(
                                channel,
                                reader,
                                member.handshake(),
                                new WhileOpen(member.handler(), member.open()),
                                this::loop,
                                rejections));
    }

    @Override
    public Registration serve(String memberId, ClusterIdentity identity, Handler handler) {
        LocalMember member =
                new LocalMember(new Handshake(memberId, datacenter, identity), handler, new AtomicBoolean(true));
        localMember = member;
        return new Registration() {
            @Override
            public void close() {
                member.open().set(false);
            }

            @Override
            public ScheduledExecutorService dataExecutor() {
                return loop(Lane.DATA);
            }
        };
    }

    @Override
    public void send(
            String from, String to, RaftMessage kind, byte[] request, Duration timeout, ResponseCallback response) {
        OutboundLane lane = lane(to, Lane.of(kind));
        if (lane == null) {
            response.failed(to + ": the local member is not registered", false);
            return;
        }
        try {
            lane.send(new Request(kind, request, System.nanoTime() + timeout.toNanos(), response));
        } catch (RejectedExecutionException closing) {
            response.failed(to + ": closed", false);
        }
    }

    private EventLoop loop(Lane lane) {
        return (lane == Lane.CONTROL ? controlLoop : dataLoop).next();
    }

    private @Nullable OutboundLane lane(String to, Lane lane) {
        LocalMember member = localMember;
        if (member == null || !member.open().get()) {
            return null;
        }
        return (lane == Lane.CONTROL ? control : data)
                .computeIfAbsent(
                        to,
                        _ -> new OutboundLane(to, lane, loop(lane), member.handshake(), addresses, dialer, rejections));
    }

    @Override
    public boolean connected(String from, String to) {
        OutboundLane lane = lane(to, Lane.CONTROL);
        return lane != null && lane.connected();
    }

    @Override
    public void probe(String to, Consumer<Boolean> gone) {
        String address = addresses.address(to);
        if (address.isEmpty()) {
            gone.accept(false);
            return;
        }
        new Probe(dialer, to, address, loop(Lane.CONTROL), gone).run();
    }

    @Override
    public void disconnect(String from, String to) {
        for (OutboundLane lane : new OutboundLane[] {control.get(to), data.get(to)}) {
            if (lane != null) {
                lane.disconnect();
            }
        }
    }

    @Override
    public void disconnectAll() {
        accepted.close();
        control.values().forEach(OutboundLane::disconnect);
        data.values().forEach(OutboundLane::disconnect);
    }

    /** Closes all inbound and outbound connections. Idempotent. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        localMember = null;
        accepted.close();
        control.values().forEach(OutboundLane::close);
        data.values().forEach(OutboundLane::close);
        controlLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        dataLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
