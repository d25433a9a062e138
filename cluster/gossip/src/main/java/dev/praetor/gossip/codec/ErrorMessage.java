package dev.praetor.gossip.codec;

import dev.praetor.model.wire.GoStruct;

/** Tells a stream's peer why its message was rejected. */
@GoStruct("memberlist.errResp")
public record ErrorMessage(String error) implements Message {

    @Override
    public int type() {
        return MessageType.ERROR;
    }
}
