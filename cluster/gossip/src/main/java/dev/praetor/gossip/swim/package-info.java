/** Memberlist's SWIM protocol: probing, suspicion, gossip and push/pull (wire-gossip.md sections 2 to 6). */
@NullMarked
package dev.praetor.gossip.swim;

import org.jspecify.annotations.NullMarked;
