package dev.praetor.model.peering;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * A read about a peering or a service.
 *
 * @param name the peering, or the service whose trust bundles are listed
 * @param kind {@code mesh-gateway} to list the trust bundles of all peers; otherwise empty
 */
@GoStruct("PeeringQuery")
public record PeeringQuery(
        String datacenter, String name, String kind, @Inline QueryOptions options) implements AddressedRead {}
