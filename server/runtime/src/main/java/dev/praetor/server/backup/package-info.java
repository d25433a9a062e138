/** Scheduled snapshots: the schedule, retention and local storage, shared by the leader and the snapshot agent. */
@NullMarked
package dev.praetor.server.backup;

import org.jspecify.annotations.NullMarked;
