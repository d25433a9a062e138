/** Raft's persistent state: the log, the term and the vote. */
@NullMarked
package dev.praetor.consensus.jraft.storage;

import org.jspecify.annotations.NullMarked;
