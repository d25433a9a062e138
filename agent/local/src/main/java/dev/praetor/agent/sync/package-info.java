/**
 * Anti-entropy: syncs the agent's services and checks to the catalog (semantics.md section 6).
 *
 * <p>{@code AntiEntropy} starts <i>rounds</i>, one at a time. In a round, {@code Reconciler} compares the local state
 * with its view of the catalog, and runs the writes that {@code Planner} chooses. An <i>entry</i> is the node, a service
 * or a check. The <i>owner</i> of a check is its instance or the node.
 *
 * <h2>The problem</h2>
 *
 * <p>In Consul's protocol, a status is written by registering its check again. It then needs what a definition needs: the
 * token that registered it, and room in the store. The servers may reject a definition for good, but the instance that
 * they already hold goes on failing, recovering and being drained.
 *
 * <h2>Health reports</h2>
 *
 * <p>The agent first tries the ordinary write, so a status change is normally one RPC that any server understands. If any
 * entry of an owner is rejected, the agent sends a <i>report</i> ({@code Catalog.HealthUpdate}): the results of all the
 * owner's checks, and the <i>endpoint</i> that they probe, which is its name, address and ports. The leader compares that
 * with what it holds, so the agent need not be able to read it. A report defines nothing, and a full store accepts it:
 *
 * <ul>
 *   <li>A stored check gets its result. If the stored endpoint is another, it gets only failures.
 *   <li>A drain or a suspicion is added.
 *   <li>If the endpoint is another, or a failing check is not stored, the owner gets one more check, the <i>stand-in</i>.
 *       It keeps the owner out of discovery until the agent removes it.
 * </ul>
 *
 * <p>The node's <i>identity</i> is a token with {@code node:write}, normally the agent token. That permission could always
 * remove the node's entries. It also allows reports, and a read names the IDs of the entries that ACLs hide from it. An agent
 * without a valid identity reports an instance, and removes its checks, with that instance's token. It adds the node's
 * failures to those reports, so each instance gets a stand-in for them. With neither token, it can do nothing.
 *
 * <h2>The invariants</h2>
 *
 * <ul>
 *   <li><b>Entries fail independently.</b> After a failed write, the round plans again without that entry. Only the checks
 *       of an instance that the catalog lacks wait for it. The exception is a node whose name may belong to another agent:
 *       everything waits for it.
 *   <li><b>A success counts only for the endpoint that was probed.</b> While a service's update is not stored, an ordinary
 *       write carries a success only if the view shows the same endpoint.
 *   <li><b>Failures come first.</b> A new instance is written with its critical checks. Successes and removals of checks wait
 *       until the catalog shows their owner's failures, so it never passes in between. A rejected suspicion delays nothing.
 *   <li><b>Only a deregistration removes an instance.</b> Removing it to hide a failure does not work, because the obstacle
 *       that rejected the failure also rejects its return.
 * </ul>
 *
 * <p>Consul's servers, and those of 0.9.0, accept no reports and name no hidden entries. A rejected check then keeps its last
 * status, as with Consul's agent. {@code RemoteView} remembers what a read may have hidden, and assumes after a start that the
 * former process has left its markers. If the agent cannot read at all, rounds continue with the last view.
 *
 * <h2>Failed writes</h2>
 *
 * <p>After an <i>outage</i>, the write may have been applied, and the next round tries again. A <i>rejection</i> goes into
 * {@code Rejections}, which paces the retries and informs {@code doctor}. Treating it as done, as Consul does for ACL denials,
 * does not work: later plans would assume that the catalog has the entry, and nobody could be told that it does not.
 *
 * <p>{@code AntiEntropySimulationTest} checks the invariants against a real server.
 */
@NullMarked
package dev.praetor.agent.sync;

import org.jspecify.annotations.NullMarked;
