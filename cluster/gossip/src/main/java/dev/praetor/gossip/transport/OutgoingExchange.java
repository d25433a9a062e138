package dev.praetor.gossip.transport;

import dev.praetor.base.go.SocketErrors;
import dev.praetor.base.socket.Dial;
import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.StreamReader;
import dev.praetor.gossip.swim.Transport.ExchangeResult;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response over an outbound stream. Reports its result exactly once. Its fields are confined to the
 * channel's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing a stream
final class OutgoingExchange extends ChannelInboundHandlerAdapter {

    private final InetSocketAddress to;
    private final boolean expectResponse;
    private final Duration timeout;
    private final Consumer<ExchangeResult> done;
    private final AtomicBoolean finished = new AtomicBoolean();
    private final StreamCollector collector = new StreamCollector(more -> more <= StreamReader.MAX_BYTES);
    private @Nullable Future<?> deadline;

    OutgoingExchange(InetSocketAddress to, boolean expectResponse, Duration timeout, Consumer<ExchangeResult> done) {
        this.to = to;
        this.expectResponse = expectResponse;
        this.timeout = timeout;
        this.done = done;
    }

    /** Connects and sends. */
    void start(Bootstrap bootstrap, byte[] message, ChannelGroup channels) {
        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        try {
            bootstrap
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
                    .handler(this)
                    .connect(Dial.destination(to))
                    .addListener((ChannelFuture connecting) -> connected(connecting, message, channels));
        } catch (RuntimeException cause) {
            fail(false, NetworkErrors.dial(to, cause));
        }
    }

    private void connected(ChannelFuture connecting, byte[] message, ChannelGroup channels) {
        Throwable cause = connecting.cause();
        Channel channel = connecting.channel();
        if (cause != null) {
            fail(false, NetworkErrors.dial(to, cause));
            return;
        }
        send(channel, message, channels);
    }

    /** Sends over an open connection. Call it on the channel's event loop. */
    void start(Channel channel, byte[] message, ChannelGroup channels) {
        channel.pipeline().addLast(this);
        send(channel, message, channels);
    }

    private void send(Channel channel, byte[] message, ChannelGroup channels) {
        channels.add(channel);
        deadline = channel.eventLoop()
                .schedule(
                        () -> failAndClose(channel, NetworkErrors.read(channel, to, "i/o timeout")),
                        timeout.toMillis(),
                        TimeUnit.MILLISECONDS);
        channel.writeAndFlush(Unpooled.wrappedBuffer(message)).addListener(written -> {
            if (written.cause() != null) {
                failAndClose(channel, NetworkErrors.read(channel, to, SocketErrors.reason(written.cause())));
            } else if (!expectResponse) {
                finish(new ExchangeResult.Answered(new byte[0]));
                channel.close();
            }
        });
    }

    private void failAndClose(Channel channel, String reason) {
        fail(true, reason);
        channel.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            byte[] response = collector.add(bytes);
            if (response != null) {
                finish(new ExchangeResult.Answered(response));
                context.close();
            }
        } catch (CodecException cause) {
            failAndClose(context.channel(), String.valueOf(cause.getMessage()));
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (deadline != null) {
            deadline.cancel(false);
        }
        fail(true, collector.isEmpty() ? "EOF" : "unexpected EOF");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failAndClose(
                context.channel(), NetworkErrors.read(context.channel(), to, "read: " + SocketErrors.reason(cause)));
    }

    /** Fails the exchange unless it has already finished. Thread-safe. */
    void fail(boolean connected, String reason) {
        finish(new ExchangeResult.Failed(connected, reason));
    }

    private void finish(ExchangeResult result) {
        if (finished.compareAndSet(false, true)) {
            done.accept(result);
        }
    }
}
