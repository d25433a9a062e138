package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.Compound;
import dev.praetor.gossip.codec.Message;
import dev.praetor.gossip.codec.MessageType;
import dev.praetor.gossip.codec.Messages;
import dev.praetor.gossip.codec.PacketWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends packets, filling spare room with piggybacked broadcasts (wire-gossip.md section 2). Confined to the pool's
 * thread.
 */
final class PacketSender {

    /** The target maximum packet size, in bytes. */
    private static final int MAX_PACKET_SIZE = 1400;

    /** The size of the type byte of a delegate message. */
    private static final int USER_OVERHEAD = 1;

    /** The first memberlist protocol version that supports checksums. */
    private static final int CHECKSUM_PROTOCOL = 5;

    private final PoolContext context;
    private final Transport transport;
    private final PacketWriter writer;

    PacketSender(PoolContext context, Transport transport, PacketWriter writer) {
        this.context = context;
        this.transport = transport;
        this.writer = writer;
    }

    /** Sends a message with piggybacked broadcasts. */
    void send(String member, InetSocketAddress address, Message message) {
        byte[] encoded = Messages.encode(message);
        List<byte[]> parts = new ArrayList<>();
        parts.add(encoded);
        parts.addAll(broadcasts(MAX_PACKET_SIZE - encoded.length - Compound.HEADER - writer.overhead()));
        if (parts.size() == 1) {
            sendPacket(member, address, encoded, false);
            return;
        }
        for (byte[] packet : Compound.pack(parts)) {
            sendPacket(member, address, packet, false);
        }
    }

    /** Sends messages to a node without piggybacked broadcasts. */
    void send(NodeRecord node, List<Message> messages) {
        deliver(node, messages.stream().map(Messages::encode).toList());
    }

    /** Sends only broadcasts to a node. Returns false if none are pending. */
    boolean sendBroadcasts(NodeRecord node) {
        List<byte[]> parts = broadcasts(MAX_PACKET_SIZE - Compound.HEADER - writer.overhead());
        if (parts.isEmpty()) {
            return false;
        }
        deliver(node, parts);
        return true;
    }

    private void deliver(NodeRecord node, List<byte[]> parts) {
        boolean checksum = node.protocolMax() >= CHECKSUM_PROTOCOL;
        if (parts.size() == 1) {
            sendPacket(node.name, node.address(), parts.getFirst(), checksum);
            return;
        }
        for (byte[] packet : Compound.pack(parts)) {
            sendPacket(node.name, node.address(), packet, checksum);
        }
    }

    /** Collects pending broadcasts, first from memberlist and then from the delegate. */
    private List<byte[]> broadcasts(int capacity) {
        List<byte[]> parts = context.broadcasts.take(Compound.PER_PART, capacity);
        int remaining = capacity;
        for (byte[] part : parts) {
            remaining -= part.length + Compound.PER_PART;
        }
        int overhead = Compound.PER_PART + USER_OVERHEAD;
        if (remaining <= overhead) {
            return parts;
        }
        for (byte[] message : context.delegate.broadcasts(overhead, remaining)) {
            byte[] part = new byte[message.length + USER_OVERHEAD];
            part[0] = MessageType.USER;
            System.arraycopy(message, 0, part, USER_OVERHEAD, message.length);
            parts.add(part);
        }
        return parts;
    }

    private void sendPacket(String member, InetSocketAddress address, byte[] content, boolean checksum) {
        byte[] packet = writer.write(content, checksum);
        context.observer.count(MemberlistObserver.Counter.PACKET_BYTES_SENT, packet.length);
        transport.send(member, address, packet);
    }
}
