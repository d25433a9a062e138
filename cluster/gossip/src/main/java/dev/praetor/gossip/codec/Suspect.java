package dev.praetor.gossip.codec;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * Announces that a node is suspected of having failed.
 *
 * @param incarnation the node's incarnation as known to the sender; unsigned, 32 bits
 * @param node the suspected node
 * @param from the node that suspects it
 */
@GoStruct("memberlist.suspect")
public record Suspect(@Unsigned long incarnation, String node, String from) implements Message {

    @Override
    public int type() {
        return MessageType.SUSPECT;
    }
}
