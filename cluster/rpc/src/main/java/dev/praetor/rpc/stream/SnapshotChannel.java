package dev.praetor.rpc.stream;

import dev.praetor.base.go.SocketErrors;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.SnapshotExchange;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot exchange over a channel. Created on the channel's event loop; its streams are used from other threads.
 *
 * <p>Each direction ends with a TCP half-close, or with close_notify over TLS, where a bare TCP close counts as a
 * failure. An exchange that ends in any other way is reset, so that the peer does not mistake partial data for a
 * complete snapshot.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class SnapshotChannel extends ChannelInboundHandlerAdapter implements SnapshotExchange {

    /** The idle timeout. It is long because a large restore responds only when it is done. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

    /** How long a closed exchange waits for the peer to close. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    private final Channel channel;
    private final CallOrigin origin;
    private final @Nullable SslHandler tls;
    private final SnapshotInput input;
    private final SnapshotOutput output;
    private final Promise<@Nullable Void> halfClosed;
    private boolean closing;
    private boolean ended;

    private SnapshotChannel(Channel channel, CallOrigin origin) {
        this.channel = channel;
        this.origin = origin;
        this.tls = channel.pipeline().get(SslHandler.class);
        this.input = new SnapshotInput(channel, IDLE_TIMEOUT.toMillis(), this::resumeReading);
        this.halfClosed = channel.eventLoop().newPromise();
        this.output =
                new SnapshotOutput(channel, IDLE_TIMEOUT.toMillis(), this::cork, this::halfClose, input::markBroken);
    }

    /** Starts an exchange on a connection. Call on its event loop. */
    public static SnapshotChannel over(Channel channel, CallOrigin origin) {
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        // A peer that rejects a snapshot responds and disconnects. A write that fails then must not discard the
        // response.
        channel.config().setOption(ChannelOption.AUTO_CLOSE, false);
        SnapshotChannel exchange = new SnapshotChannel(channel, origin);
        channel.pipeline().addLast(exchange);
        CloseNotifyInterceptor end = channel.pipeline().get(CloseNotifyInterceptor.class);
        SslHandler tls = exchange.tls;
        if (end != null
                && tls != null
                && tls.engine().getSession().getProtocol().equals("TLSv1.2")) {
            end.onCloseNotify(exchange::inputEnded);
        }
        return exchange;
    }

    @Override
    public CallOrigin origin() {
        return origin;
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public byte[] readValue(int limit) throws IOException {
        return input.readValue(limit);
    }

    /**
     * Delays the last data so that it is sent together with close_notify. Consul stops reading after a save request.
     * Bytes that arrive later make its close a reset, which discards the end of the snapshot.
     */
    private void cork() {
        if (tls != null) {
            onLoop(() -> channel.pipeline().addFirst(new Cork()));
        }
    }

    private static final class Cork extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(ChannelHandlerContext context) {}
    }

    /** Half-closes after all pending writes, which go through the same event loop. */
    private void halfClose() {
        onLoop(() -> {
            if (tls != null) {
                tls.closeOutbound().addListener(done -> halfClosed.setSuccess(null));
                ChannelHandlerContext cork = channel.pipeline().context(Cork.class);
                if (cork != null) {
                    channel.pipeline().remove(Cork.class);
                    cork.flush();
                }
            } else {
                channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> shutDown());
            }
        });
    }

    /**
     * Checks on the event loop, because Netty's epoll transport fails the connection if a read is requested after end
     * of input.
     */
    private void resumeReading() {
        onLoop(() -> {
            if (!ended) {
                channel.config().setAutoRead(true);
            }
        });
    }

    private void onLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException ended) {
            // The event loop has shut down, so the connection is closed.
        }
    }

    private void shutDown() {
        if (channel instanceof DuplexChannel duplex) {
            duplex.shutdownOutput().addListener(done -> halfClosed.setSuccess(null));
        } else {
            halfClosed.setSuccess(null);
        }
    }

    @Override
    public void close() {
        if (!output.isClosed()) {
            abort();
            return;
        }
        input.discard();
        halfClosed.addListener(done -> closeSoon());
    }

    /**
     * Closing while the peer is still sending would reset the connection and discard data that the peer has not read.
     */
    private void closeSoon() {
        closing = true;
        if (ended) {
            channel.close();
        } else {
            channel.eventLoop().schedule(() -> channel.close(), LINGER.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Aborts the connection with a reset. */
    void abort() {
        input.discard();
        output.fail("closed");
        resetConnection();
    }

    private void resetConnection() {
        onLoop(() -> {
            if (channel.isOpen()) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
            }
            // Close below the TLS handler, which would otherwise send close_notify.
            ChannelHandlerContext below =
                    tls == null ? null : channel.pipeline().context(tls);
            if (below == null) {
                channel.close();
            } else {
                below.close();
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            input.put(bytes);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        boolean shutDown = event instanceof ChannelInputShutdownEvent;
        boolean closed = event instanceof SslCloseCompletionEvent;
        if (shutDown && tls != null || event instanceof SslCloseCompletionEvent completion && !completion.isSuccess()) {
            input.fail("unexpected EOF");
        }
        if (shutDown || closed) {
            inputEnded();
        }
    }

    /** Called at the end of the peer's data. */
    private void inputEnded() {
        ended = true;
        input.finish();
        if (closing) {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        input.fail("unexpected EOF");
        output.fail("write: broken pipe");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        String reason = SocketErrors.reason(cause);
        input.fail(reason);
        output.fail(reason);
        resetConnection();
    }
}
