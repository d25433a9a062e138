package dev.praetor.model.removal;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Permanently removes a service instance or a node.
 *
 * @param serviceId empty for the whole node
 * @param force whether to remove the catalog entry even if its agent cannot be notified and will register it again
 */
@GoStruct("RemoveRequest")
public record RemoveRequest(
        String datacenter,
        String node,
        @Key("ServiceID") String serviceId,
        boolean force,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
