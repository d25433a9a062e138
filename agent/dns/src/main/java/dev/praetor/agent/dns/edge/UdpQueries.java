package dev.praetor.agent.dns.edge;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the queries of a UDP socket. Ready responses are flushed together after each read batch. Owned by the
 * socket's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // no need to wait for a datagram to be sent
final class UdpQueries extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger("agent.dns");

    private final Responder responder;
    private final @Nullable PerAddressSockets perAddress;
    private final @Nullable Ipv6Sockets ipv6;
    private final byte[] packet = new byte[DnsListener.MAX_DATAGRAM_LENGTH];
    private boolean reading;

    /**
     * @param perAddress the per-address sockets, if this is a wildcard socket
     * @param ipv6 the per-address sockets for IPv6
     */
    UdpQueries(Responder responder, @Nullable PerAddressSockets perAddress, @Nullable Ipv6Sockets ipv6) {
        this.ipv6 = ipv6;
        this.responder = responder;
        this.perAddress = perAddress;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof DatagramPacket datagram)) {
            return;
        }
        try {
            ByteBuf content = datagram.content();
            int length = Math.min(content.readableBytes(), packet.length);
            content.getBytes(content.readerIndex(), packet, 0, length);
            InetSocketAddress sender = datagram.sender();
            InetSocketAddress recipient = datagram.recipient();
            if (ipv6 != null && sender.getAddress() instanceof Inet6Address) {
                ipv6.rescanSoon();
            }
            reading = true;
            responder.respond(
                    packet, length, false, sender.getAddress(), response -> send(context, sender, recipient, response));
        } finally {
            datagram.release();
        }
    }

    private void send(
            ChannelHandlerContext context,
            InetSocketAddress sender,
            InetSocketAddress recipient,
            @Nullable ByteBuf response) {
        if (response == null) {
            return;
        }
        DatagramPacket packet = new DatagramPacket(response, sender);
        if (perAddress != null
                && !(sender.getAddress() instanceof Inet6Address)
                && !recipient.getAddress().isAnyLocalAddress()) {
            perAddress.withSocket(
                    recipient, context.channel(), socket -> socket.writeAndFlush(packet, socket.voidPromise()));
            return;
        }
        if (reading) {
            context.write(packet, context.voidPromise());
            return;
        }
        context.writeAndFlush(packet, context.voidPromise());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        context.flush();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Errors such as an unreachable client port do not affect later packets.
        LOG.debug("UDP socket", cause);
    }
}
