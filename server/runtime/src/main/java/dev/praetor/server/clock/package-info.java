/**
 * Keeps a wrong wall clock from deleting data. This note also explains how the rest of a server uses time.
 *
 * <h2>The problem</h2>
 *
 * <p>Tokens, keys with a TTL, history records and old CA roots expire at a time that must survive restarts and
 * elections, so it has to be a wall-clock time. Wall clocks can be wrong. If an operator mistypes the year on the
 * leader, everything looks expired, and correcting the clock a minute later does not bring the data back.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>The <em>monotonic clock</em> ({@code Clock.nanoTime}) cannot be set, but is meaningful only within one process.
 *   <li>A <em>step</em> is a jump of the wall clock. {@link dev.praetor.base.time.StepDetector} finds it by watching
 *       the difference between the two clocks, which stays constant unless the wall clock is set. Changes of up to a
 *       second are ignored.
 *   <li><em>Probation</em> is the hour for which a new wall time must last before deletions rely on it.
 *   <li>The <em>lead</em> is how far the leader's wall clock is ahead of the median server. {@link ClockSurvey}
 *       measures it. It is zero on followers.
 * </ul>
 *
 * <h2>The invariant</h2>
 *
 * <p>A wrong wall clock may cause effects that end when it is corrected, but a clock that is in doubt deletes nothing
 * early. Each use of time therefore has its own source:
 *
 * <ul>
 *   <li>Timeouts, session TTLs and lock delays use the monotonic clock. So does the TTL of a key that was written in
 *       the leader's current term. Steps do not affect them.
 *   <li>Access checks use the wall clock. A token that looks expired is rejected at once, and works again when the
 *       clock is corrected.
 *   <li>Deletions by age use the {@link dev.praetor.base.time.ExpiryClock}: the wall time minus the forward steps on
 *       probation or minus the lead, whichever is larger. It may be late, which only keeps data longer.
 *   <li>History records carry the wall time of the leader that proposed the write. Their order comes from the index, so
 *       a step only makes it harder to look up a record by time. {@code ClockSteps} in the journal handles that.
 *   <li>The state machine reads no clock. Commands carry their timestamps, so that all servers compute the same state.
 * </ul>
 *
 * <h2>States of the expiry clock</h2>
 *
 * <pre>
 *               the wall clock is set forward by d
 *  +----------+ ----------------------------------> +--------------+
 *  | trusted  |                                     | on probation |
 *  | now=wall | <---------------------------------- | now=wall - d |
 *  +----------+   an hour passes, or the clock      +--------------+
 *                 is set back by d
 * </pre>
 *
 * <p>For example, the clock jumps from 12:00 to 18:00. The expiry clock continues from 12:00. If the wall clock is
 * corrected at 12:20, nothing was deleted early. Otherwise the expiry clock jumps from 13:00 to 19:00. It follows a
 * backward step at once, because an earlier time deletes less.
 *
 * <p>A step is invisible if it happened before the process started. Two more checks cover that case:
 *
 * <ul>
 *   <li>A new leader deletes nothing by wall time until it has compared its clock with the other servers'.
 *   <li>The time at startup is itself on probation: data that seems to have expired while the server was down stays for
 *       another hour. Keys with a TTL are exempt, because applications rely on their prompt removal. A single server
 *       that starts with its clock ahead therefore deletes them early.
 * </ul>
 *
 * <h2>Why not something simpler</h2>
 *
 * <p>With only the monotonic clock, every election would have to restart all lifetimes. That suits sessions, which last
 * seconds, but a token that is valid for a day might never expire. Ignoring forward steps forever fails too: the step
 * may be the correction of a slow clock, and data would then expire late until the next restart. Probation accepts the
 * new time, but leaves an hour to notice a mistake.
 */
@NullMarked
package dev.praetor.server.clock;

import org.jspecify.annotations.NullMarked;
