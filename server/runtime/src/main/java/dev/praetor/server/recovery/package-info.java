/**
 * Diagnosis and recovery from lost quorum, both of which work without a leader.
 *
 * <h2>The problem</h2>
 *
 * <p>When most voters are gone for good, Raft cannot elect a leader, and so cannot remove them either. A recovery
 * overrides Raft on the operator's word: one of the remaining servers declares itself the only voter. That breaks three
 * things that Raft normally guarantees. The remaining servers may have applied different entries, clients may have seen
 * writes that no longer exist, and the missing servers still form a quorum if they ever return.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>survivor</em> is a server that responds while the recovery is planned. The other peers are <em>lost</em>.
 *   <li>The <em>generation</em> counts a cluster's recoveries. It is part of the cluster ID
 *       ({@link dev.praetor.model.recovery.ClusterIds}), which servers compare in the Raft handshake and publish in
 *       gossip.
 *   <li>The <em>decision</em> ({@link dev.praetor.model.recovery.RecoveryDecision}) names the new cluster ID, its
 *       leader, the survivors, and the highest log index of any survivor.
 * </ul>
 *
 * <h2>The invariant</h2>
 *
 * <p>Servers of different generations never replicate to or vote for each other, and every server of the new generation
 * gets its state from the new leader.
 *
 * <h2>Steps</h2>
 *
 * <ol>
 *   <li>{@link RecoveryPlanner} checks that quorum is really lost, which means that no survivor can win an
 *       {@link dev.praetor.model.recovery.Election}. As the leader, it picks the survivor with the newest log that is
 *       not a read replica.
 *   <li>That server saves a snapshot for the operator, and then writes the decision to disk
 *       ({@link RecoveryCoordinator}). This is the point of no return: a restart resumes from here.
 *   <li>It makes itself the only voter, which commits its whole log. It raises the index that clients see by 100
 *       million, so that no new write reuses the index of a lost one.
 *   <li>It pads its log with no-ops beyond every survivor's last index, and discards the log by taking snapshots
 *       ({@code RecoveryLeader} in the consensus module). Until that is done, it exchanges no Raft messages.
 *   <li>The other survivors notice the new generation, adopt the decision ({@link GenerationWatch}) and install the
 *       leader's snapshot. They do not vote before that, because their configuration still lists the lost servers.
 * </ol>
 *
 * <h2>Why the log is discarded beyond every survivor's last index</h2>
 *
 * <p>Raft repairs a follower by overwriting the end of its log. That is safe only because those entries were never
 * committed, and so never applied. After a recovery, they may have been:
 *
 * <pre>
 *  index          ... 100 | 101  102 | 103  104
 *  read replica   ...  x  |  a    b  |            a and b were committed by the lost servers, and applied
 *  new leader     ...  x  |  c    d  |  e    f    never received a and b
 * </pre>
 *
 * <p>Replacing a and b by c and d in the replica's log would leave their effects in its state forever. Once the
 * leader's log starts after 102, it can only send a snapshot, which replaces the whole state.
 *
 * <h2>{@code peers.json}</h2>
 *
 * <p>The file starts a generation too, unless Raft's guarantees hold without one. It names voters instead of a leader,
 * and they elect the newest log ({@code PeersRecovery} in the consensus module). Listed servers adopt that generation,
 * and the others retire, as described below. But nothing has checked that quorum was lost, so servers that have a
 * leader keep running, and an operator chooses a side ({@link GenerationStep}).
 *
 * <h2>Servers that return</h2>
 *
 * <p>The handshake keeps lost servers out of the new cluster, but does not stop them from electing a leader among
 * themselves. So a server checks for a later generation before it votes, whenever it starts or resumes after a pause:
 *
 * <pre>
 *                  no sign of a recovery
 *  +----------+ --------------------------> takes part in Raft
 *  | checking |
 *  +----------+ -- a recovered server responds --+-- listed as a survivor --> adopts the decision
 *     |    ^                                     +-- otherwise -------------> retires
 *     |    | retries
 *     v    |
 *  +----------+   entered if only gossip reports a recovery;
 *  | isolated |   exchanges no Raft messages and rejects writes
 *  +----------+
 * </pre>
 *
 * <p>To <em>retire</em> is to exit and leave a marker that prevents starts, except into a repair that an operator
 * requests. Any member can forge gossip, so gossip alone never retires a server.
 *
 * <p>This protection is best effort. Lost servers that reach no agent with news of the recovery cannot tell it from an
 * ordinary outage, and do elect a leader. That is why the operator must keep them stopped.
 */
@NullMarked
package dev.praetor.server.recovery;

import org.jspecify.annotations.NullMarked;
