package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;

/** A delegate message, without memberlist's type byte. */
public record UserMessage(Bytes content) implements Message {

    @Override
    public int type() {
        return MessageType.USER;
    }
}
