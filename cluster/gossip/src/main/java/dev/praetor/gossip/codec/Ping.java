package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A liveness probe.
 *
 * @param seqNo unsigned, 32 bits; echoed in the ack
 * @param node the intended recipient; empty matches any node
 * @param sourceAddr the reply address, 4 or 16 bytes; defaults to the packet's source
 * @param sourcePort unsigned, 16 bits
 * @param sourceNode the name of the probing node
 */
@GoStruct("memberlist.ping")
public record Ping(
        @Unsigned long seqNo, String node, @Nullable Bytes sourceAddr, int sourcePort, String sourceNode)
        implements Message {

    @Override
    public int type() {
        return MessageType.PING;
    }
}
