/** A manually run benchmark of throughput, CPU use and failover time with three processes. See {@code ClusterBench}. */
@NullMarked
package dev.praetor.consensus.bench;

import org.jspecify.annotations.NullMarked;
