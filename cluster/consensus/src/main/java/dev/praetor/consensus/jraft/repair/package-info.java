/**
 * Contains a storage fault on one server, and repairs that server from the others.
 *
 * <h2>The problem</h2>
 *
 * <p>Raft assumes that a server never forgets. Suppose that a write is on servers A and B, and C lags. If A loses the
 * end of its log and still votes, it can elect C, which then erases the write from B. So one bad disk destroys data on
 * a healthy one. Emptying A's directory has the same effect, and merely stopping A leaves the cluster degraded until an
 * operator acts.
 *
 * <h2>The invariant</h2>
 *
 * <p>A member that may have forgotten an entry or a vote takes no part in elections until it holds everything that a
 * current leader had. Its files stay untouched until the others have proven a quorum without it, and are never deleted.
 *
 * <h2>Detection</h2>
 *
 * <p>The log is <em>damaged</em> if an entry after the snapshot was synced and can no longer be read, for whatever
 * reason. {@link StorageAudit} reads every file at startup, before any is opened for writing. Checksums cannot find a
 * log that is intact but too short, so a {@link dev.praetor.consensus.jraft.storage.Mark} outside the log records how
 * far it has reached. The mark lags, so a later append in the log also proves that an entry was synced. Unreadable
 * entries that the snapshot covers are dropped, because the member has forgotten nothing.
 *
 * <h2>Healing</h2>
 *
 * <p>A running member has forgotten nothing either if it has applied the unreadable entry. It stays in Raft, takes a
 * snapshot, truncates its log and moves the rest to new files. A repair would be wrong here: a leader reads old entries
 * exactly when a follower lags or is being repaired, so the quorum may not survive without it.
 *
 * <p>Only a member whose memory is wrong, or lacks the entry, restarts. So there is one path into a repair, and no
 * cache or watch survives from the wrong state.
 *
 * <h2>States</h2>
 *
 * <pre>
 *           damage, or the file "repair"          a leader confirms            the leader's backlog
 *                   at startup                        its quorum              is applied and synced
 *  INTACT -----------------------------> WAITING -------------------> CATCHING_UP -----------------> INTACT
 * </pre>
 *
 * <ul>
 *   <li>While <em>waiting</em>, Raft runs on {@link RaftFiles} that read as empty, and {@link Repair} rejects every
 *       request. It asks each leader that calls to confirm its leadership. This member acknowledges nothing, so a
 *       confirmation proves a quorum of other members. Following the first leader that calls would not work: it may
 *       have been deposed with this member's forgotten vote.
 *   <li>While <em>catching up</em>, the old files are set aside, and the member follows leaders of the confirmed term
 *       or later. Its acknowledgments count, because they are true. A restart leads back to waiting.
 * </ul>
 *
 * <p>Afterward the log has an entry of the confirmed term, which no candidate in that term or an earlier one has. So
 * the member cannot vote twice in those terms.
 *
 * <h2>Forks</h2>
 *
 * <p>A whole directory from an old copy is consistent, so no audit can reject it. Usually the member just lags. But if
 * it was the only voter at the time, it elects itself and commits entries of its own: a <em>fork</em>. Both sides have
 * the same cluster ID, and JRaft would let the higher term win.
 *
 * <p>Each side has a defense. A real leader has every committed entry, so {@link ForkGuard} rejects a leader whose
 * requests contradict one. It cannot see a contradiction in a snapshot that is simply ahead. So before a sole voter
 * adds a server that has data, it checks that this server's log ends before it became the sole voter ({@code
 * PeerAdmission} in the server module).
 *
 * <p>Both sides then keep their data, and {@code doctor} fails ({@code ForkCheck}). Letting a majority win would not
 * work: each side can be a majority of its own voters, and only an operator knows which writes matter. The operator
 * requests a repair on the losing side ({@link RepairPlans}). Such a member also drops its cluster ID, so the same step
 * resolves a conflict between two generations or clusters.
 *
 * <p>With {@code peers.json}, the operator has already chosen: the elected survivor's log applies. A survivor that
 * missed the election may have a newer one, so it starts a repair instead of letting the leader overwrite it.
 */
@NullMarked
package dev.praetor.consensus.jraft.repair;

import org.jspecify.annotations.NullMarked;
