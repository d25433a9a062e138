package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * Announces that a node is alive, with its address and metadata.
 *
 * @param incarnation the node's incarnation number; unsigned, 32 bits
 * @param addr 4 or 16 bytes
 * @param port unsigned, 16 bits; 0 means the receiver's port
 * @param meta the node's metadata, for the delegate
 * @param vsn the protocol versions: memberlist's minimum, maximum and current, then the delegate's
 */
@GoStruct("memberlist.alive")
public record Alive(
        @Unsigned long incarnation,
        String node,
        @Nullable Bytes addr,
        int port,
        @Nullable Bytes meta,
        @Nullable Bytes vsn)
        implements Message {

    @Override
    public int type() {
        return MessageType.ALIVE;
    }
}
