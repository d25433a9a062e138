package dev.praetor.model.explain;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Requests an explanation of why a service or node is not passing.
 *
 * @param service empty when explaining a node
 * @param node empty when explaining a service
 * @param serviceId restricts the explanation to one instance on the node; empty for all
 */
@GoStruct("ExplainHealthRequest")
public record ExplainHealthRequest(
        String datacenter,
        String service,
        String node,
        @Key("ServiceID") String serviceId,
        @Inline QueryOptions options)
        implements AddressedRead {}
