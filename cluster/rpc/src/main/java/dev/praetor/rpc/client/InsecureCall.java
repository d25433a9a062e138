package dev.praetor.rpc.client;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.call.Headers;
import dev.praetor.rpc.call.MessageReader;
import dev.praetor.rpc.call.UndecodableException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One RPC on its own connection, over TLS without a client certificate. Confined to the channel's event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which fails the call
final class InsecureCall extends SimpleChannelInboundHandler<ByteBuf> implements DialListener {

    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private final String method;
    private final byte[] body;
    private final Duration timeout;
    private final PendingReply<byte[]> reply = new PendingReply<>();
    private final MessageReader reader = new MessageReader(MAX_RESPONSE_BYTES, HeapPool.of(HeapShare.RPC_REPLIES));

    private InsecureCall(String method, byte[] body, Duration timeout) {
        this.method = method;
        this.body = body;
        this.timeout = timeout;
    }

    static Reply<byte[]> start(Dialer dialer, ServerAddress server, String method, byte[] body, Duration timeout) {
        InsecureCall call = new InsecureCall(method, body, timeout);
        dialer.dial(server, PortProtocol.INSECURE, call);
        return call.reply;
    }

    @Override
    public void connected(Channel channel) {
        channel.pipeline().addLast(this);
        ScheduledFuture<?> deadline = channel.eventLoop()
                .schedule(
                        () -> abort(channel, "i/o deadline reached", null), timeout.toMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
        channel.write(Unpooled.wrappedBuffer(Headers.request(method, 0), body));
    }

    @Override
    public void failed(CallFailedException cause) {
        reply.fail(cause);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) throws UndecodableException {
        if (reader.isComplete()) {
            return;
        }
        reader.read(bytes, bytes.readerIndex(), bytes.writerIndex());
        if (reader.isComplete()) {
            String error = Headers.response(reader.header()).error();
            if (error.isEmpty()) {
                reply.succeed(reader.body());
            } else {
                reply.fail(new RemoteException(error));
            }
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        reader.release();
        abort(context.channel(), "EOF", null);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        abort(context.channel(), String.valueOf(cause.getMessage()), cause);
    }

    private void abort(Channel channel, String reason, @Nullable Throwable cause) {
        reply.fail(new CallFailedException(reason, true, cause));
        channel.close();
    }
}
