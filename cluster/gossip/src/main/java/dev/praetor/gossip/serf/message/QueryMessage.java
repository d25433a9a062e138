package dev.praetor.gossip.serf.message;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query to some or all members.
 *
 * @param lTime the time on the query clock
 * @param id a random 31-bit number that distinguishes queries with the same time
 * @param address the reply address, 4 or 16 bytes
 * @param port the reply port
 * @param sourceNode the name of the querying member
 * @param filters a member responds only if all filters match
 * @param flags {@link #ACKNOWLEDGE} and {@link #NO_BROADCAST}
 * @param relayFactor the number of members that relay each response in addition to the direct reply
 * @param timeout how long responses are collected
 */
@GoStruct("serf.messageQuery")
public record QueryMessage(
        @Unsigned long lTime,
        @Key("ID") @Unsigned long id,
        @Key("Addr") @Nullable Bytes address,
        int port,
        String sourceNode,
        @Nullable List<Bytes> filters,
        @Unsigned long flags,
        int relayFactor,
        Duration timeout,
        String name,
        @Nullable Bytes payload) {

    /** Asks receivers to acknowledge the query immediately. */
    public static final long ACKNOWLEDGE = 1;

    /** Tells receivers not to rebroadcast the query. */
    public static final long NO_BROADCAST = 2;

    public boolean has(long flag) {
        return (flags & flag) != 0;
    }
}
