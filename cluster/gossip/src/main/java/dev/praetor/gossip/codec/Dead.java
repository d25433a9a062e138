package dev.praetor.gossip.codec;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * Announces that a node has failed or left.
 *
 * @param incarnation the node's incarnation as known to the sender; unsigned, 32 bits
 * @param from the reporting node, which is the node itself if it left
 */
@GoStruct("memberlist.dead")
public record Dead(@Unsigned long incarnation, String node, String from) implements Message {

    @Override
    public int type() {
        return MessageType.DEAD;
    }
}
