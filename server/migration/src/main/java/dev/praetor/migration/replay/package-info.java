/**
 * Keeps a standby's data equal to Consul's by replaying Consul's Raft log, so that a takeover need not copy the state
 * while writes are paused.
 *
 * <h2>The problem</h2>
 *
 * Consul's log holds requests, not results. A check-and-set may fail, a critical check ends sessions and releases their
 * locks, and a registration may take a virtual IP. A standby must reach exactly Consul's outcome, with Consul's indexes:
 * later entries and clients both refer to them. A wrong outcome would silently lose an acknowledged write.
 *
 * <h2>Terms</h2>
 *
 * <dl>
 *   <dt>position
 *   <dd>A row in Praetor's replicated state that holds an index of Consul's log.
 *   <dt>floor
 *   <dd>The index of the last restore. Only existing keys report a lower index. Every restore has a higher floor than the one
 *       before, so the floor also identifies an attempt.
 *   <dt>batch
 *   <dd>Consecutive entries of Consul's log, translated and stored as one command in Praetor's log.
 * </dl>
 *
 * <h2>The invariant</h2>
 *
 * <b>If there is a position, the data equals Consul's at that index.</b> The state machine maintains this, so it holds
 * on every server, across restarts and Raft snapshots, whatever the leader proposes:
 *
 * <ul>
 *   <li>A restore removes the position, and so does the phase {@code active}. It is set only in {@code standby}, and
 *       only if the data has not changed since the restore.
 *   <li>A batch names its floor and the index that it follows. A gap, a duplicate or a batch of another attempt is
 *       rejected and changes nothing.
 *   <li>A batch moves the data and the position in one command. If it stops at an entry, the position is the entry
 *       before. If a bug makes it throw, it is undone as a whole.
 * </ul>
 *
 * <h2>Indexes</h2>
 *
 * Each entry is applied at its own index in Consul's log, which becomes the {@code CreateIndex} or {@code ModifyIndex}
 * of its rows. The batch itself has one of Praetor's indexes, like any command, so other commands may come between
 * batches. A standby's restore puts the floor millions above the snapshot, and an entry that reaches the floor is
 * rejected. So after the takeover, keys have Consul's indexes and every other result has a higher one, exactly as after
 * a full copy.
 *
 * <h2>Consul's outcome</h2>
 *
 * {@code LogTranslator} accepts only frequent commands, with known operations and no unknown field that has a value.
 * {@code dev.praetor.state.replay} applies them with Praetor's own handlers, except where Praetor differs on purpose:
 *
 * <ul>
 *   <li>Consul releases a virtual IP with a service's last instance, even if its proxies remain.
 *   <li>Consul overlooks some fields, such as a check's interval, when it decides whether a write changes anything.
 *   <li>A transaction commits although the {@code cas} of a node or check failed for a reason other than its index.
 *   <li>Consul writes each imported node, service and check with a separate command.
 * </ul>
 *
 * Where the outcome depends on data that snapshots omit, such as the links of a gateway's wildcard, or is uncertain for
 * another reason, the batch stops, and the caller needs a newer snapshot.
 *
 * <p>Releases that were never tested may differ in other ways. So a rehearsal replays the log from one snapshot to a
 * second, and {@code StateComparison} requires equal data. This proves the translation only for the commands that the
 * cluster wrote in between; the recorded logs of real releases in the tests cover the rest.
 *
 * <h2>Side effects</h2>
 *
 * Commit listeners see a batch as one command, so caches and watches stay current, and a session that ends starts its
 * lock delays on every standby, no earlier than in Consul. History skips batches, because they have no author and their
 * rows do not have the batch's index. The quota applies. Leader tasks, such as session expiry, start only in
 * {@code active}; until then Consul's leader runs them, and their results arrive in the log.
 *
 * <h2>Alternatives that fail</h2>
 *
 * <ul>
 *   <li><b>Propose each entry as an ordinary command.</b> Its rows would get Praetor's index, and the next
 *       check-and-set, which names Consul's, would fail.
 *   <li><b>Keep the two logs' indexes in step.</b> Praetor's log has entries of its own, such as elections and holds.
 *   <li><b>Skip a command that has Consul's flag for unknown types.</b> The flag lets old servers diverge on purpose.
 *   <li><b>Store Consul's entries verbatim.</b> They hold the caller's token, and each follower would decide by itself
 *       whether it understands them.
 * </ul>
 */
@NullMarked
package dev.praetor.migration.replay;

import org.jspecify.annotations.NullMarked;
