/** Cluster-wide gossip keyring operations. */
@NullMarked
package dev.praetor.server.endpoint.keyring;

import org.jspecify.annotations.NullMarked;
