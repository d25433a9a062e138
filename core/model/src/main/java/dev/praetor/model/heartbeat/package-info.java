/** The messages and stored rows of client agents that send heartbeats instead of gossiping. */
@NullMarked
package dev.praetor.model.heartbeat;

import org.jspecify.annotations.NullMarked;
