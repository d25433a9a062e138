/**
 * Entries that a leader task keeps failing on, such as a token that replication cannot store.
 *
 * <p><b>Problem.</b> Many tasks work through independent entries. One of them can fail for as long as a store is full, a
 * server is old or a name is taken. A task that stops at the first error, or repeats a whole batch, then also withholds
 * a revocation or a failed health check. A task that only skips the entry hides that it is out of date.
 *
 * <p><b>Invariant.</b> A failing entry delays no independent one, costs a bounded number of retries per minute, and is
 * named by {@code doctor}. A task keeps the first rule itself: it continues after an error, and splits a batch that was
 * rejected. It reports the outcome for each entry to its {@link Failures}, which provides the other two.
 *
 * <p><b>Rejected alternative.</b> With a retry time for each entry, two entries that are valid only together would never
 * be tried together. So a task retries all its failing entries at once, and each new failure restarts the backoff.
 */
@NullMarked
package dev.praetor.server.failing;

import org.jspecify.annotations.NullMarked;
