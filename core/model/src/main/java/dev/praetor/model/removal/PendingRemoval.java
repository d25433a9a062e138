package dev.praetor.model.removal;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/**
 * Tells an agent that one of its services was removed.
 *
 * @param age the time since the removal, as of this response
 * @param index distinguishes it from later removals of the same service
 */
@GoStruct("PendingRemoval")
public record PendingRemoval(
        @Key("ServiceID") String serviceId,
        Duration age,
        @Unsigned long index) {}
