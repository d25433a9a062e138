/**
 * Runs the checks of cluster-owned instances and external nodes on the servers. On the leader, {@code ProbeFeed} finds
 * the checks and {@code ProbeCoordinator} assigns them. On every server, a {@code ProbeWorker} runs its share.
 */
@NullMarked
package dev.praetor.server.probe;

import org.jspecify.annotations.NullMarked;
