package dev.praetor.model.explain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * Explains why a node or instance is in the catalog, and how to remove it permanently.
 *
 * @param service the service name; empty for a node, like the service ID
 * @param agent the gossip status of the node's agent, such as {@code alive} or {@code failed}; empty if there is no
 *     agent, as for external registrations; {@code cluster} if the cluster owns it
 * @param reason one or more sentences
 * @param until when the servers will remove it (RFC 3339); empty if they will not, or will within a minute
 * @param deregisterAfter how long it may stay critical before its checker deregisters it, as a Go duration; empty if
 *     the catalog does not record this
 */
@GoStruct("ListingExplanation")
public record ListingExplanation(
        String node,
        @Key("ServiceID") String serviceId,
        String service,
        String agent,
        String reason,
        String until,
        String deregisterAfter,
        Removal removal) {}
