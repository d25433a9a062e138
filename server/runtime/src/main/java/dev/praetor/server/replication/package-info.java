/** Replicates data from the primary datacenter. */
@NullMarked
package dev.praetor.server.replication;

import org.jspecify.annotations.NullMarked;
