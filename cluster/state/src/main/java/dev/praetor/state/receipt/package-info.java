/**
 * Applies a write at most once, so that an agent can send it again.
 *
 * <h2>Problem</h2>
 *
 * <p>When a server dies or freezes, a write in flight may or may not be in the log. Sending it again would make a
 * check-and-set return false, and a frozen server may forward the original much later, over newer data. A failed write
 * is always better than a write applied twice.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>ticket</em> identifies a write. It has a random ID and a <em>base</em>, an index that the cluster had
 *       reached before the write began. The first agent that has a base issues it, and is its <em>issuer</em>.
 *   <li>A <em>receipt</em> records that a ticket was applied, with the result if that is small.
 *   <li>The <em>horizon</em> exceeds the base of every dropped receipt. It is at least the index floor, which a restore,
 *       a takeover and a recovery from lost quorum raise.
 *   <li>A <em>repeat</em> is an attempt that follows one with an unknown outcome.
 * </ul>
 *
 * <h2>The rule</h2>
 *
 * <p>The state machine skips a command if its ticket has a receipt, or if its base is below the horizon or not below the
 * command's index. Otherwise it applies the command and stores a receipt in the same entry. It does so for a false
 * result and a rejection too, because a late copy could otherwise succeed. Beyond a fixed number, it drops the receipts
 * with the lowest bases.
 *
 * <p><b>Invariant:</b> once a ticket is applied, it has a receipt or its base is below the horizon. Dropping a receipt
 * raises the horizon above its base, and a restored snapshot's floor exceeds the index of every write in it. No clock is
 * involved, and it does not matter where a base came from, so tickets need no cluster ID.
 *
 * <h2>Large results</h2>
 *
 * <p>The results of transactions and rejections have their own limit in bytes. Beyond it, the state machine drops
 * results and keeps their receipts, so the horizon does not move. A result is due after a number of entries that is
 * inversely proportional to its size, and the earliest is dropped first. Age alone would let a burst of large results
 * displace the small ones, and size alone would let old results displace every new one that is larger.
 *
 * <p>Before {@code ReplayRule.RECEIPT_RESULTS} applies, receipts and results share that limit and are dropped together.
 *
 * <h2>The leader</h2>
 *
 * <p>{@code Deduplication} replaces the ID with a hash of the ID, the method and the token, so a caller can neither read
 * nor suppress another's write. It responds from the receipt if there is one, and otherwise calls the endpoint. An
 * endpoint can also end without a command, as for a denial or a lock delay. That outcome is final only for a first
 * attempt, because the original of a repeat may still be applied. So the outcome of a repeat always comes from a
 * receipt, or is unknown.
 *
 * <h2>The issuer</h2>
 *
 * <p>Only the issuer, a {@code TicketRouter}, repeats a write. Other servers report an unknown outcome as soon as the
 * leader is gone. If they repeated writes too, the issuer could mistake a repeat's failure for "not applied". After an
 * unknown outcome, the issuer returns a recorded result or that first error, never one that promises that nothing
 * happened. A write whose first attempt has expired had no effect, and gets a new ticket. If that expires too, as on a
 * server whose state lags far behind, the write goes without one and is never repeated.
 *
 * <p>A base must be recent, or the write expires just when it needs a repeat. A server uses its applied index. A client
 * agent takes it from its last write, or from a ping if that was a while ago. Servers without the feature return no
 * base, and reject a write with a ticket because of its method name.
 *
 * <h2>Alternatives</h2>
 *
 * <p>Client sessions, as in section 6.3 of Ongaro's dissertation, need a log entry to register each agent, and state that
 * grows with the fleet. A cache that expires by time applies an original that arrives after its entry has gone.
 */
@NullMarked
package dev.praetor.state.receipt;

import org.jspecify.annotations.NullMarked;
