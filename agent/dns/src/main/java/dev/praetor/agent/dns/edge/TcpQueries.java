package dev.praetor.agent.dns.edge;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles the length-prefixed queries of a TCP connection (RFC 7766). Queries may be pipelined, and responses are sent
 * as they become ready. The connection is closed if it is idle, sends invalid data or stops reading. Owned by its event
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Netty closes a failed connection, and nothing waits for the result
final class TcpQueries extends SimpleChannelInboundHandler<ByteBuf> {

    /** The limit on in-flight queries per connection. Reading pauses when it is reached. */
    private static final int MAX_IN_FLIGHT = 64;

    /** The longest such pause, because queries for a silent destination must not hold up the ones behind them. */
    private static final long MAX_PAUSE_MILLIS = 100;

    private final Responder responder;
    private final Runnable onClose;
    private int inFlight;
    private boolean reading;
    private boolean readScheduled;

    /**
     * @param onClose called once, when the connection is closed
     */
    TcpQueries(Responder responder, Runnable onClose) {
        this.responder = responder;
        this.onClose = onClose;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf message) {
        byte[] packet = new byte[message.readableBytes()];
        message.readBytes(packet);
        inFlight++;
        if (inFlight >= MAX_IN_FLIGHT) {
            context.channel().config().setAutoRead(false);
        }
        reading = true;
        InetAddress client = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
        responder.respond(packet, packet.length, true, client, response -> send(context, response));
    }

    private void send(ChannelHandlerContext context, @Nullable ByteBuf response) {
        inFlight--;
        if (inFlight == MAX_IN_FLIGHT / 2 || inFlight == 0) {
            context.channel().config().setAutoRead(context.channel().isWritable());
        }
        if (response == null) {
            return;
        }
        context.write(context.alloc().buffer(2).writeShort(response.readableBytes()), context.voidPromise());
        context.write(response, context.voidPromise());
        if (!reading) {
            context.flush();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        context.flush();
        limitPause(context);
    }

    private void limitPause(ChannelHandlerContext context) {
        if (readScheduled || context.channel().config().isAutoRead()) {
            return;
        }
        readScheduled = true;
        Runnable read = () -> {
            readScheduled = false;
            if (context.channel().isWritable()) {
                context.read();
            }
        };
        context.executor().schedule(read, MAX_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable() && inFlight < MAX_IN_FLIGHT);
        limitPause(context);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        onClose.run();
    }
}
