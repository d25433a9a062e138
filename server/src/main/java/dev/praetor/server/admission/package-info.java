/** Decides on the leader whether and when a command enters the Raft log. */
@NullMarked
package dev.praetor.server.admission;

import org.jspecify.annotations.NullMarked;
