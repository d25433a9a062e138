/** Serialization of the state for Raft snapshots and user snapshots. */
@NullMarked
package dev.praetor.state.snapshot;

import org.jspecify.annotations.NullMarked;
