package dev.praetor.gossip.swim;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.codec.Ack;
import dev.praetor.gossip.codec.IndirectPing;
import dev.praetor.gossip.codec.Nack;
import dev.praetor.gossip.codec.Ping;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Responds to pings and performs indirect pings for other nodes (wire-gossip.md section 3). Confined to the pool's
 * thread.
 */
final class PingRule {

    private final PoolContext context;
    private final PacketSender sender;
    private final AckHandlers ackHandlers;
    private final StateExchange exchanges;

    PingRule(PoolContext context, PacketSender sender, AckHandlers ackHandlers, StateExchange exchanges) {
        this.exchanges = exchanges;
        this.context = context;
        this.sender = sender;
        this.ackHandlers = ackHandlers;
    }

    void apply(Ping ping, InetSocketAddress from) {
        if (!ping.node().isEmpty() && !context.isSelf(ping.node())) {
            context.log.warn("Got ping for unexpected node '" + ping.node() + "' " + PoolLog.from(from));
            return;
        }
        InetSocketAddress replyTo = source(ping.sourceAddr(), ping.sourcePort(), from);
        if (replyTo == null) {
            context.log.error(
                    "Failed to send ack: " + invalidAddressError(ping.sourceAddr()) + " " + PoolLog.from(from));
            return;
        }
        sender.send(ping.sourceNode(), replyTo, new Ack(ping.seqNo(), Bytes.wrap(context.delegate.ackPayload())));
        if (!ping.node().isEmpty() && !ping.sourceNode().isEmpty()) {
            exchanges.catchUpIfAlone(ping.sourceNode(), from);
        }
    }

    /** Returns the reply address, which may differ from the packet's source, or {@code null} if it is malformed. */
    private static @Nullable InetSocketAddress source(@Nullable Bytes address, int port, InetSocketAddress from) {
        if (address == null || address.isEmpty() || port == 0) {
            return from;
        }
        InetAddress host = Addresses.address(address);
        return host == null ? null : new InetSocketAddress(host, port);
    }

    /** Returns Go's error message for bytes that are not an IP address. */
    private static String invalidAddressError(@Nullable Bytes address) {
        return "lookup ?" + HexFormat.of().formatHex(address == null ? new byte[0] : address.array())
                + ": no such host";
    }

    void apply(IndirectPing request, InetSocketAddress from) {
        if (ackHandlers.isFull()) {
            context.log.warn("too many concurrent indirect pings " + PoolLog.from(from));
            return;
        }
        InetSocketAddress advertised = context.settings.advertised();
        int port = request.port() == 0 ? advertised.getPort() : request.port();
        InetSocketAddress replyTo = source(request.sourceAddr(), request.sourcePort(), from);
        if (replyTo == null) {
            context.log.error("Failed to send indirect ping: " + invalidAddressError(request.sourceAddr()) + " "
                    + PoolLog.from(from));
            return;
        }
        long sequence = context.nextSequence();
        Timers.Timeout timeout =
                context.thread.schedule(context.settings.tuning().probeTimeout(), () -> {
                    ackHandlers.remove(sequence);
                    if (request.nack() && !context.isClosed()) {
                        sender.send(request.sourceNode(), replyTo, new Nack(request.seqNo()));
                    }
                });
        ackHandlers.add(sequence, (ack, arrivedNanos) -> {
            timeout.cancel();
            sender.send(request.sourceNode(), replyTo, new Ack(request.seqNo(), null));
        });
        InetAddress host = Addresses.address(request.target());
        if (host == null) {
            context.log.error("Failed to send indirect ping: " + invalidAddressError(request.target()) + " "
                    + PoolLog.from(from));
            return;
        }
        sender.send(
                request.node(),
                new InetSocketAddress(host, port),
                new Ping(
                        sequence,
                        request.node(),
                        Addresses.bytes(advertised),
                        advertised.getPort(),
                        context.settings.name()));
    }
}
