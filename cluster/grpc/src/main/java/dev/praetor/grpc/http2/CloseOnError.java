package dev.praetor.grpc.http2;

import dev.praetor.rpc.CallOrigin;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The last handler of a connection. Drops unread input and closes the connection after an error. Errors of the peer or
 * the network are logged at debug level.
 */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
final class CloseOnError extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.grpc");

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        boolean byPeer = cause instanceof IOException || cause instanceof DecoderException;
        LOG.atLevel(byPeer ? Level.DEBUG : Level.ERROR)
                .addKeyValue("conn", CallOrigin.from(context.channel().remoteAddress()))
                .addKeyValue("error", cause.toString())
                .log("gRPC connection failed");
        context.close();
    }
}
