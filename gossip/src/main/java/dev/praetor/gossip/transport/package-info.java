/** Gossip transports: real sockets, and a simulated network in virtual time for tests. */
@NullMarked
package dev.praetor.gossip.transport;

import org.jspecify.annotations.NullMarked;
