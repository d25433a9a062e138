package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * Asks a node to ping another node.
 *
 * @param seqNo unsigned, 32 bits; echoed in the response
 * @param target the address to ping, 4 or 16 bytes
 * @param port unsigned, 16 bits; 0 means the receiver's port
 * @param node the name of the node to ping
 * @param nack whether to send a nack if the target does not respond
 * @param sourceAddr the reply address, 4 or 16 bytes; defaults to the packet's source
 * @param sourcePort unsigned, 16 bits
 * @param sourceNode the name of the requesting node
 */
@GoStruct("memberlist.indirectPingReq")
public record IndirectPing(
        @Unsigned long seqNo,
        @Nullable Bytes target,
        int port,
        String node,
        boolean nack,
        @Nullable Bytes sourceAddr,
        int sourcePort,
        String sourceNode)
        implements Message {

    @Override
    public int type() {
        return MessageType.INDIRECT_PING;
    }
}
