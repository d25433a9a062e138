package dev.praetor.agent.http;

import dev.praetor.base.socket.LingeringInput;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;

/**
 * Closes a connection whose client may still be sending. It shuts down only the output, and keeps the socket until the
 * client closes its side or a timeout expires. {@link LingeringInput} explains why.
 *
 * <p>Call it on the connection's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing waits for the channel to close
final class Linger {

    private Linger() {}

    /** Sends a raw response and closes the connection. The connection's handlers receive no more input. */
    static void afterResponse(Channel channel, byte[] response) {
        discardInput(channel);
        channel.writeAndFlush(Unpooled.wrappedBuffer(response)).addListener(_ -> begin(channel));
    }

    /**
     * Starts closing a connection whose response has been sent. Its handler must discard further input and close when
     * the client does.
     */
    static void begin(Channel channel) {
        if (!channel.isActive() || !(channel instanceof DuplexChannel duplex)) {
            channel.close();
            return;
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            duplex.shutdownOutput();
        } else {
            // Once its output is closed, BoringSSL's engine reports any further input as the end of the connection.
            discardInput(channel);
            tls.closeOutbound();
        }
        LingeringInput.setDeadline(channel, channel);
    }

    private static void discardInput(Channel channel) {
        if (!(channel.pipeline().first() instanceof LingeringInput)) {
            channel.pipeline().addFirst(new LingeringInput());
        }
    }
}
