/** An agent's gossip pools and a server's connections to its peers. */
@NullMarked
package dev.praetor.server.cluster;

import org.jspecify.annotations.NullMarked;
