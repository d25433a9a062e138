/**
 * Anti-entropy: syncs the agent's services and checks to the catalog (semantics.md section 6).
 *
 * <p>{@code AntiEntropy} starts <i>rounds</i>, one at a time. In a round, {@code Reconciler} compares the local state
 * with its view of the catalog, and runs the writes of the resulting {@code SyncPlan}. An <i>entry</i> is the node, a
 * service or a check.
 *
 * <p>The servers may reject one entry for good: ACLs deny it, the store is full, or a server lacks a feature. Validation
 * on the agent cannot rule that out. So there are two invariants:
 *
 * <ul>
 *   <li><b>Entries fail independently.</b> After a failed write, the round plans again without that entry. Only the checks
 *       of an instance that the catalog lacks wait for it. If the catalog has an older definition, they are written to
 *       that one. The exception is a node whose name may belong to another agent: everything waits for it.
 *   <li><b>The catalog lists no instance without its failures.</b> A new instance is written together with its critical
 *       checks. If a later failure cannot be written in any form, {@code CatalogWriter} removes the instance.
 * </ul>
 *
 * <p>Both must hold with a weak agent token. If it cannot read a service, {@code RemoteView} remembers that the catalog
 * had it. If it cannot read at all because it was deleted, rounds continue with the last view, which is empty after a start.
 *
 * <p>A write fails in one of two ways. After an <i>outage</i>, the next round tries again. A <i>rejection</i> goes into
 * {@code Rejections}, which paces the retries and informs {@code doctor}. Mistaking one for the other changes only the
 * pace, because neither stops the round.
 *
 * <p>Treating a rejected write as done, as Consul does for ACL denials, does not work: later plans would assume that the
 * catalog has the entry, and nobody could be told that it does not.
 */
@NullMarked
package dev.praetor.agent.sync;

import org.jspecify.annotations.NullMarked;
