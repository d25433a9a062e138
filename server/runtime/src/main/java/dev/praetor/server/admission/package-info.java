/**
 * Decides on the leader whether and when a command enters the Raft log.
 *
 * <h2>The problem</h2>
 *
 * <p>Every server must apply a committed entry with the same result, whatever its release, heap size and clock. Some
 * reasons to reject a write depend on exactly those things: the state must fit in the smallest heap, and an older
 * server must understand the command. Others need the caller's token, which the log never holds. None of them can be
 * checked when the entry is applied, so the leader checks them before it appends the entry. That is <em>admission</em>.
 *
 * <p>Checking the current state is not enough, because a command is <em>in flight</em> between its admission and its
 * application, and so are others. Suppose a token may write only the service {@code web}, and deregisters the instance
 * {@code i-1}, which belongs to {@code web}. If a command in flight has just made {@code i-1} an instance of
 * {@code db}, the check passes and the token removes an instance of {@code db}.
 *
 * <h2>The invariant</h2>
 *
 * <p><b>What the leader checked is still true when the command is applied, or the command is not applied.</b>
 *
 * <ul>
 *   <li><b>Preconditions.</b> A write declares the <em>facts</em> that its check relies on, such as "{@code i-1}
 *       belongs to {@code web}", and its <em>effects</em> are the facts that it can change. Two writes
 *       <em>conflict</em> if the effects of one contradict a fact of the other. {@link WriteScheduler} lets the later
 *       one wait, and runs its check only when its turn has come.
 *   <li><b>Terms.</b> A leader has applied all entries of earlier terms and sees every command of its own, so it knows
 *       all that is in flight. That ends with its term. A checked write, like a leader task's, therefore names its
 *       term, and Raft rejects it in any other.
 *   <li><b>Quota.</b> {@link StoreQuota} reserves each command's estimated growth until the command is applied, so
 *       concurrent writes cannot claim the same free space. Deletions and bounded housekeeping are exempt.
 *   <li><b>Key rules.</b> {@link PrefixLedger} does the same for each prefix with a limit, and describes the one race
 *       in which that limit is exceeded. A started write may first wait in the {@link SyntaxQueue}.
 *   <li><b>Cluster version.</b> No server can join that lacks it; see {@code VersionGate}.
 *   <li><b>Migration.</b> {@code PhaseGate} admits writes only while this cluster serves the datacenter. Before that
 *       ends, a <em>barrier</em> rejects new commands and waits for those in flight, so the last snapshot misses none.
 * </ul>
 *
 * <p>The invariant does not cover the caller's own permissions. They are resolved before admission, so a write that is
 * waiting or in flight is still applied if its token is deleted meanwhile.
 *
 * <h2>The states of a write</h2>
 *
 * <pre>{@code
 * arrived ---- conflict, and too many writes are waiting -----> NotAccepted
 *    |  \----- conflict -----> waiting
 *    v                            | no conflict remains
 * started <-----------------------+
 *    |  \----- its check fails -------------------------------> an error
 *    |  \----- the quota, the barrier or a gate rejects it ---> NotAccepted
 *    v
 * proposed --- Raft is overloaded, or the term has ended -----> NotAccepted
 *    v
 * in the log - leadership is lost ----------------------------> Unknown
 *    v
 * Applied
 * }</pre>
 *
 * <p>A write holds its facts from its arrival, and its reserved bytes from its start, until it reaches an outcome.
 * {@code NotAccepted} is safe to retry. {@code Unknown} is not, because the next leader may still commit the entry.
 * {@code WriteChain.over} lists the layers that make these decisions, and explains their order.
 *
 * <h2>Why not something simpler</h2>
 *
 * <p>Admitting one write at a time would keep the invariant, but each write would then pay for its own disk sync.
 * Writes that do not conflict are in flight together, so Raft commits them in one batch. Putting the precondition into
 * the log entry would also work, but older servers could not apply it, and a large write such as a rollback could fail
 * its precondition on every retry. With admission, the log holds only ordinary commands, and a waiting write gets its
 * turn.
 *
 * <p>Rate limits ({@code RpcRateLimiter}) and memory limits ({@code CallMemory}) are separate. They protect one
 * process, so every server applies them when a request arrives, to reads as well as writes, and they need no term.
 */
@NullMarked
package dev.praetor.server.admission;

import org.jspecify.annotations.NullMarked;
