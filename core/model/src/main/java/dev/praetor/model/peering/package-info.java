/** Cluster peerings, their tokens, secrets and trust bundles, and the services that peers exchange. */
@NullMarked
package dev.praetor.model.peering;

import org.jspecify.annotations.NullMarked;
