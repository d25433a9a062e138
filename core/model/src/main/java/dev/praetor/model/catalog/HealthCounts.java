package dev.praetor.model.catalog;

import dev.praetor.model.wire.GoStruct;

/**
 * The number of services and nodes in each state, which is all that a verdict on a datacenter needs from the catalog.
 *
 * @param isEmpty whether no service and no failing node is visible
 * @param suspect the services that are down only because of a suspicion; {@code down} excludes them
 */
@GoStruct("HealthCounts")
public record HealthCounts(
        boolean isEmpty,
        long down,
        long suspect,
        long degraded,
        long warning,
        long inMaintenance,
        long criticalNodes,
        long warningNodes,
        long nodesInMaintenance) {}
