package dev.praetor.model.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * A busy key whose oldest records a journal has dropped.
 *
 * @param through the key's records up to this index are missing
 * @param millis the time of that index, in epoch milliseconds
 */
@GoStruct("EvictedKey")
public record EvictedKey(Bytes key, @Unsigned long through, long millis) {}
