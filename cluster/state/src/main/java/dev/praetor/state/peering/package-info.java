/** Cluster peerings, their secrets and trust bundles, and the services that they export and import. */
@NullMarked
package dev.praetor.state.peering;

import org.jspecify.annotations.NullMarked;
