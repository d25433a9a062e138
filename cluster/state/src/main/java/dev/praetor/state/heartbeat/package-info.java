/** The stored membership of client agents without gossip. */
@NullMarked
package dev.praetor.state.heartbeat;

import org.jspecify.annotations.NullMarked;
