package dev.praetor.consensus.jraft.net;

import dev.praetor.base.go.SocketErrors;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;

/**
 * A connection dialed by this member, which sends a handshake and then requests. Confined to the event loop that its
 * channel shares with its {@link OutboundLane}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class OutboundConnection extends ChannelInboundHandlerAdapter {

    private final Channel channel;
    private final Handshake handshake;
    private final String memberId;
    private final Lane lane;
    private final RejectionLog rejections;
    private final OutboundLane owner;
    private final FrameReader reader = new FrameReader();
    private boolean handshakeComplete;

    OutboundConnection(
            Channel channel,
            Handshake handshake,
            String memberId,
            Lane lane,
            RejectionLog rejections,
            OutboundLane owner) {
        this.channel = channel;
        this.handshake = handshake;
        this.memberId = memberId;
        this.lane = lane;
        this.rejections = rejections;
        this.owner = owner;
    }

    Channel channel() {
        return channel;
    }

    boolean handshakeComplete() {
        return handshakeComplete;
    }

    void sendHandshake() {
        channel.pipeline().addLast(reader, this);
        HandshakeRequest request = handshake.request(memberId, lane);
        ByteBuf out = Frames.handshake(channel.alloc(), request::write);
        channel.writeAndFlush(out, channel.voidPromise());
        if (!channel.isActive()) {
            owner.onConnectionFailed(this, "the connection was closed");
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Frame frame) {
            owner.onResponse(this, frame);
            return;
        }
        try {
            onHandshakeResponse(HandshakeResponse.read((ByteBuf) message));
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void onHandshakeResponse(HandshakeResponse response) {
        String rejection = handshake.rejection(response, memberId);
        if (!rejection.isEmpty()) {
            rejections.log(channel, "to " + memberId, rejection);
            owner.onConnectionFailed(this, rejection);
            return;
        }
        handshakeComplete = true;
        reader.handshakeComplete(lane.maximumFrame());
        owner.onHandshakeComplete(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        owner.onConnectionFailed(this, "the connection was closed");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Throwable reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        owner.onConnectionFailed(this, SocketErrors.reason(reason));
    }
}
