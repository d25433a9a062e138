package dev.praetor.gossip.codec;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/** The response to an indirect ping whose target did not respond. */
@GoStruct("memberlist.nackResp")
public record Nack(@Unsigned long seqNo) implements Message {

    @Override
    public int type() {
        return MessageType.NACK;
    }
}
