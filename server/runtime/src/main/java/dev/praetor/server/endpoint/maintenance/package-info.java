/**
 * Remote maintenance: sets the maintenance mode of any node or instance (docs/operate/maintenance/drain.md).
 *
 * <p>An agent owns its maintenance mode and would undo a change to the catalog. So the leader holds an <i>order</i> for
 * it, which travels like a removal: an event prompts the agent to sync, and the leader's response lists the order. The
 * event carries only the node name, so a gossip member cannot order anything.
 *
 * <ol>
 *   <li>The order <i>waits</i>. If it expires, its request is canceled or the leader steps down, nothing has changed.
 *   <li>The agent <i>claims</i> it. The leader writes the check to the catalog in the caller's name, and then grants the
 *       claim. The agent therefore needs neither the caller's token nor a valid token for the service.
 *   <li>The agent applies and saves the change, syncs, and <i>confirms</i>. Without a confirmation the outcome is
 *       unknown, and the agent's next sync makes the catalog agree with the agent.
 * </ol>
 *
 * <p>An HTTP/1 client that exits looks like one that has only finished sending, and agents complete the writes of both.
 * Closing the connection therefore cancels the request only if it has {@code wait}, as that of {@code praetor maint} does.
 * The cancellation may arrive after the claim, so a caller that disconnects cannot know the outcome.
 *
 * <p>The invariant is that an agent applies only an order whose claim was granted. A deadline in the order would not
 * do, because an agent can freeze right after it has checked the time. Unlike removal marks, orders are only in the
 * leader's memory: a stored order could outlive its caller through a leader change or a snapshot.
 *
 * <p>A drain can require a minimum of passing instances ({@code MinPassing}). The leader counts them when it writes the
 * check, with no other catalog write in flight, so the second of two concurrent drains sees the first. The count and its
 * result are in the catalog, so a new leader needs nothing else. A drain of the agent's own instance takes the same path,
 * because an agent that applied it first would stop the traffic before the leader could refuse. Such a request has its own
 * RPC method, which an older server rejects instead of ignoring the minimum.
 *
 * <p>The end of a drain can require recent successes ({@code PassedWithin}). The catalog cannot show those, because a
 * status outlasts its program. So whoever runs the checks decides: the agent before its claim, or the leader for checks
 * without an agent. The condition is an age, which needs no common clock: a delay on the way only makes it stricter. A
 * refusal leaves no state behind, and {@code maint -wait} repeats the request with the time since it began.
 */
@NullMarked
package dev.praetor.server.endpoint.maintenance;

import org.jspecify.annotations.NullMarked;
