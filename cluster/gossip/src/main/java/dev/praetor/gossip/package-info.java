/** Gossip-based membership, failure detection and user events, compatible with memberlist and serf (wire-gossip.md). */
@NullMarked
package dev.praetor.gossip;

import org.jspecify.annotations.NullMarked;
