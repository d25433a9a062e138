/** Serf messages, which travel inside memberlist {@code user} messages (wire-gossip.md section 7). */
@NullMarked
package dev.praetor.gossip.serf.message;

import org.jspecify.annotations.NullMarked;
