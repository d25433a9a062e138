package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.SerialLoop;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A connection dialed by another member, which sends a handshake and then requests. After the handshake the channel
 * moves from the shared event loop that accepted it to the loop of its lane. Confined to the channel's event loop;
 * responses may come from any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class InboundConnection extends ChannelInboundHandlerAdapter {

    private static final int HANDSHAKE_TIMEOUT_SECONDS = 10;
    /** The connection is closed when a peer leaves this many response bytes unread. */
    private static final long MAX_UNREAD_BYTES = 64L << 20;

    private final Channel channel;
    private final FrameReader reader;
    private final Handshake handshake;
    private final RaftTransport.Handler handler;
    private final Function<Lane, EventLoop> loops;
    private final RejectionLog rejections;
    private final Queue<Frame> responses = new ConcurrentLinkedQueue<>();
    private final SerialLoop writeLoop;
    private String from = "";

    InboundConnection(
            Channel channel,
            FrameReader reader,
            Handshake handshake,
            RaftTransport.Handler handler,
            Function<Lane, EventLoop> loops,
            RejectionLog rejections) {
        this.channel = channel;
        this.reader = reader;
        this.handshake = handshake;
        this.handler = handler;
        this.loops = loops;
        this.rejections = rejections;
        writeLoop = new SerialLoop(task -> channel.eventLoop().execute(task), this::writeResponses);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.executor()
                .schedule(
                        () -> {
                            if (from.isEmpty() && channel.isOpen()) {
                                reject("no handshake received within " + HANDSHAKE_TIMEOUT_SECONDS + " s");
                            }
                        },
                        HANDSHAKE_TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Frame frame) {
            serve(frame);
            return;
        }
        try {
            onHandshake(HandshakeRequest.read((ByteBuf) message));
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void onHandshake(HandshakeRequest request) {
        HandshakeResponse handshakeResponse = handshake.response(request);
        ByteBuf out = Frames.handshake(channel.alloc(), handshakeResponse::write);
        if (!handshakeResponse.rejection().isEmpty()) {
            rejections.log(channel, "from " + request.from(), handshakeResponse.rejection());
            channel.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        from = request.from();
        reader.handshakeComplete(request.lane().maximumFrame());
        // The peer sends nothing until it receives the response, so no data arrives while the channel moves.
        EventLoop target = loops.apply(request.lane());
        channel.eventLoop().execute(() -> channel.deregister().addListener(left -> moveTo(target, out)));
    }

    private void moveTo(EventLoop target, ByteBuf handshakeResponse) {
        target.register(channel).addListener(moved -> {
            if (moved.isSuccess() && channel.isActive()) {
                channel.writeAndFlush(handshakeResponse, channel.voidPromise());
                return;
            }
            handshakeResponse.release();
            channel.close();
        });
    }

    private void serve(Frame request) {
        if (request.response()) {
            throw new MalformedFrameException("unexpected response frame");
        }
        handler.handle(from, request.kind(), request.payload(), response -> {
            responses.add(new Frame(true, request.kind(), request.id(), response));
            writeLoop.wake();
        });
    }

    private void writeResponses() {
        boolean open = channel.isOpen();
        for (Frame response = responses.poll(); response != null; response = responses.poll()) {
            if (open) {
                Frames.write(channel, response);
            }
        }
        if (!open) {
            return;
        }
        channel.flush();
        if (channel.isOpen() && channel.bytesBeforeWritable() > MAX_UNREAD_BYTES) {
            reject("peer is not reading responses");
        }
    }

    private void reject(String reason) {
        rejections.log(channel, from.isEmpty() ? "" : "from " + from, reason);
        channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!from.isEmpty()) {
            handler.closed(from);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Throwable reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        if (reason instanceof MalformedFrameException malformed) {
            reject("peer is not using Praetor's Raft protocol: " + malformed.getMessage());
            return;
        }
        channel.close();
    }
}
