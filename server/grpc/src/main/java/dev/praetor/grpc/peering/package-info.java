/**
 * Cluster peering over gRPC: the replication stream between clusters, and the service that Consul's client agents call.
 */
@NullMarked
package dev.praetor.grpc.peering;

import org.jspecify.annotations.NullMarked;
