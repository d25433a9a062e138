/**
 * Compares the servers' states, and has a server that differs repaired.
 *
 * <h2>Problem</h2>
 *
 * Raft keeps the logs equal, but never looks at the states. A bug, bad memory or an edited file can change one server's
 * state without breaking a checksum. A repair discards data, so a false alarm is worse than a late one.
 *
 * <h2>Steps</h2>
 *
 * <ol>
 *   <li>The leader proposes a <em>checkpoint</em>, a log entry that changes nothing. Each server keeps its immutable
 *       state at that entry for a few seconds ({@code Checkpoints}).
 *   <li>The first request for a checkpoint's hashes starts the hashing ({@code HashJob}). Nobody requests an old
 *       checkpoint, so a server that replays its log or catches up hashes nothing, whatever its clock says.
 *   <li>Every server collects the hashes of all servers ({@code Peers}), and reaches its own {@code Verdict}. So the
 *       result outlives the leader, and the restart of the server that differs.
 *   <li>A server that finds itself differing from an agreeing majority of the voters gives up its data ({@code
 *       SelfRepair}).
 * </ol>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Only hashes of the same checkpoint and build are compared. A missing hash is never a difference.
 *   <li>No request carries a hash or a verdict. A server acts only on responses from the peers that it called.
 *   <li>A server leaves only if the voters that agree and are working are a quorum.
 *   <li>A server holds at most one old state, for a bounded time.
 * </ul>
 *
 * <h2>Alternatives that do not work</h2>
 *
 * An RPC cannot name the index to hash: servers publish a state per batch, their batches end at different entries, and
 * an idle cluster never reaches a future index. Storing results in the state would need a new cluster version,
 * which prevents a downgrade. A majority per table could condemn every server, each for another table.
 */
@NullMarked
package dev.praetor.server.replicas;

import org.jspecify.annotations.NullMarked;
