/** The sockets and tunnels that carry gossip. */
@NullMarked
package dev.praetor.gossip.transport;

import org.jspecify.annotations.NullMarked;
