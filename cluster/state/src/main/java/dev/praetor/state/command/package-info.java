/** Raft log commands and their handlers. */
@NullMarked
package dev.praetor.state.command;

import org.jspecify.annotations.NullMarked;
