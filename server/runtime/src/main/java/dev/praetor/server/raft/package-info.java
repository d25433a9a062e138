/** Bootstraps a Raft cluster from the servers in gossip. */
@NullMarked
package dev.praetor.server.raft;

import org.jspecify.annotations.NullMarked;
