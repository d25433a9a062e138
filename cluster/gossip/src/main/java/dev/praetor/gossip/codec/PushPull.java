package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import java.util.List;

/**
 * A node's full state, sent over a stream (wire-gossip.md 5.2).
 *
 * @param join whether the initiator is joining
 * @param nodes all known nodes, whatever their state
 * @param userState the delegate's state, possibly empty
 */
public record PushPull(boolean join, List<NodeState> nodes, Bytes userState) implements Message {

    @Override
    public int type() {
        return MessageType.PUSH_PULL;
    }
}
