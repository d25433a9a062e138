/** Raft RPCs between members, replacing JRaft's network layer. */
@NullMarked
package dev.praetor.consensus.jraft.rpc;

import org.jspecify.annotations.NullMarked;
