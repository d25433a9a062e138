package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.ResponseReader;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.socket.Dial;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Sends a query to an upstream server. Each query uses a new connected socket, so its source port is unpredictable and
 * only that server can respond. Thread-safe.
 */
final class Upstream {

    private static final int MAX_BYTES = 65535;

    private final EventLoopGroup group;
    private final Transport transport;

    Upstream(EventLoopGroup group, Transport transport) {
        this.group = group;
        this.transport = transport;
    }

    /** Returns the response that matches the question and ID, ignoring other messages. Fails on timeout. */
    @SuppressWarnings("FutureReturnValueIgnored") // no need to wait for the close
    Reply<byte[]> query(
            InetSocketAddress server, byte[] message, boolean tcp, Duration timeout, DnsQuestion question, int id) {
        PendingReply<byte[]> reply = new PendingReply<>();
        Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .handler(new ResponseHandler(reply, question, id, tcp));
        if (tcp) {
            // Rely on the deadline below instead.
            bootstrap.channel(transport.stream()).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0);
        } else {
            bootstrap
                    .channel(transport.datagram())
                    .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(MAX_BYTES));
        }
        ChannelFuture connecting = bootstrap.connect(Dial.destination(server));
        if (connecting.cause() != null) {
            // Without a free file descriptor, the channel has no event loop.
            return Reply.failed(new IOException("cannot reach " + server));
        }
        Channel channel = connecting.channel();
        Future<?> deadline = channel.eventLoop()
                .schedule(
                        () -> reply.fail(new IOException("no response from " + server)),
                        timeout.toNanos(),
                        TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(closed -> {
            deadline.cancel(false);
            reply.fail(new IOException("connection to " + server + " closed"));
        });
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                reply.fail(new IOException("cannot reach " + server));
                return;
            }
            send(channel, message, tcp);
        });
        return reply.whenEnded(channel::close);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write surfaces as a timeout
    private static void send(Channel channel, byte[] message, boolean tcp) {
        ByteBuf bytes = Unpooled.wrappedBuffer(message);
        if (!tcp) {
            channel.writeAndFlush(bytes);
            return;
        }
        ByteBuf length = channel.alloc().buffer(2).writeShort(message.length);
        channel.writeAndFlush(Unpooled.wrappedBuffer(length, bytes));
    }

    /** Waits for the response on the socket of one query. */
    @SuppressWarnings("FutureReturnValueIgnored") // no need to wait for the close
    private static final class ResponseHandler extends SimpleChannelInboundHandler<Object> {

        private final PendingReply<byte[]> reply;
        private final DnsQuestion question;
        private final int id;
        private final boolean tcp;

        private ResponseHandler(PendingReply<byte[]> reply, DnsQuestion question, int id, boolean tcp) {
            this.reply = reply;
            this.question = question;
            this.id = id;
            this.tcp = tcp;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            if (tcp) {
                context.pipeline().addFirst(new LengthFieldBasedFrameDecoder(MAX_BYTES + 2, 0, 2, 0, 2));
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            byte[] bytes = ByteBufUtil.getBytes(
                    message instanceof DatagramPacket packet ? packet.content() : (ByteBuf) message);
            boolean matches = ResponseReader.responseCode(bytes, id, question) >= 0;
            if (matches) {
                reply.succeed(bytes);
            }
            // Only the server can write to a TCP connection, so no valid response will follow an invalid one.
            if (matches || tcp) {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
