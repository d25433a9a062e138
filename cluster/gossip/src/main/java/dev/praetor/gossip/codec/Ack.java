package dev.praetor.gossip.codec;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The response to a ping.
 *
 * @param seqNo the sequence number of the ping
 * @param payload the delegate's payload; null in an ack relayed by a third node or sent over a stream
 */
@GoStruct("memberlist.ackResp")
public record Ack(@Unsigned long seqNo, @Nullable Bytes payload) implements Message {

    @Override
    public int type() {
        return MessageType.ACK;
    }
}
