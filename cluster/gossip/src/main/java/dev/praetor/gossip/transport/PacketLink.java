package dev.praetor.gossip.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection that carries packets to a server in another datacenter. Like UDP, it drops packets rather than buffer
 * many. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // packets are best effort
final class PacketLink extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.gossip");

    private static final int MAX_WAITING = 64;

    /** A connection is replaced after this time. It carries no responses, so a dead gateway would go unnoticed. */
    private static final int LIFETIME_SECONDS = 60;

    private final Consumer<PacketLink> ended;

    @GuardedBy("this")
    private final List<byte[]> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean dialed;

    @GuardedBy("this")
    private @Nullable Channel channel;

    /** @param ended called when the link can carry no more packets; may be called more than once */
    PacketLink(Consumer<PacketLink> ended) {
        this.ended = ended;
    }

    /** Sends or queues a packet. Returns true for the first one, whose sender must open the connection. */
    synchronized boolean send(byte[] packet) {
        if (channel != null) {
            write(channel, packet);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(packet);
        }
        boolean first = !dialed;
        dialed = true;
        return first;
    }

    synchronized void connected(Channel opened) {
        channel = opened;
        opened.pipeline().addLast(this);
        Future<?> expiry = opened.eventLoop().schedule(() -> expire(opened), LIFETIME_SECONDS, TimeUnit.SECONDS);
        opened.closeFuture().addListener(_ -> {
            expiry.cancel(false);
            ended.accept(this);
        });
        waiting.forEach(packet -> write(opened, packet));
        waiting.clear();
    }

    private void expire(Channel opened) {
        ended.accept(this);
        opened.close();
    }

    void failed(String member, String reason) {
        LOG.atDebug()
                .addKeyValue("member", member)
                .addKeyValue("error", reason)
                .log("failed to send gossip through a mesh gateway");
        ended.accept(this);
    }

    private static void write(Channel to, byte[] packet) {
        if (to.isWritable()) {
            to.writeAndFlush(to.alloc()
                    .buffer(Integer.BYTES + packet.length)
                    .writeInt(packet.length)
                    .writeBytes(packet));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
