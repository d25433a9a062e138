package dev.praetor.gossip.serf.message;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A query response or acknowledgement.
 *
 * @param lTime the query's Lamport time
 * @param id the query's ID
 * @param from the responding member
 * @param flags {@link QueryMessage#ACKNOWLEDGE} for an acknowledgement
 */
@GoStruct("serf.messageQueryResponse")
public record QueryResponse(
        @Unsigned long lTime,
        @Key("ID") @Unsigned long id,
        String from,
        @Unsigned long flags,
        @Nullable Bytes payload) {

    /** Returns whether this only acknowledges receipt of the query. */
    public boolean isAcknowledgement() {
        return (flags & QueryMessage.ACKNOWLEDGE) != 0;
    }
}
