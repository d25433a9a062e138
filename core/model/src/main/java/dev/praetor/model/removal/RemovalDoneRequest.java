package dev.praetor.model.removal;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;

/**
 * Acknowledges a removal, so that the servers can discard it.
 *
 * @param index as in {@link PendingRemoval}
 */
@GoStruct("RemovalDoneRequest")
public record RemovalDoneRequest(
        String datacenter,
        String node,
        @Key("ServiceID") String serviceId,
        @Unsigned long index,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
