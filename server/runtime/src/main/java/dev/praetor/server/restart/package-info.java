/**
 * Keeps a client agent's node healthy while the agent restarts.
 *
 * <h2>The problem</h2>
 *
 * <p>An agent that leaves loses its node, and one that just exits is declared failed. Both remove its services from
 * discovery and end its sessions, although its applications still run.
 *
 * <h2>The window</h2>
 *
 * <pre>
 * agent --notice--&gt; leader --notice--&gt; every other server
 * </pre>
 *
 * <p>Each server that gets the notice opens a <em>window</em> for that agent, in memory and on its own monotonic clock.
 * Failure detection does not change: gossip or the heartbeats may declare the agent failed, and {@code members} shows
 * that. But the two tasks that act on a failure, member reconciliation and dead node cleanup, wait for the window to end.
 * Both kinds of agent are members to them, so one mechanism covers both.
 *
 * <p><b>A window only delays a failure, and only a live member gets one.</b> So a dead node cannot be kept healthy, and a
 * leave or {@code force-leave} takes effect at once. The agent's return does not end the window, because a suspicion
 * about the old process can still become a verdict just afterward.
 *
 * <p>Every server has the window before the agent exits, so a new leader has it too. The exception is a server that
 * was unreachable or has restarted since. If it becomes the leader within the window, the agent fails as after a crash.
 *
 * <h2>Alternatives that do not work</h2>
 *
 * <p>A row in the Raft log would end the chance to downgrade, and upgrading the client agents is what causes restarts. A
 * gossip tag has no acknowledgment, so the agent could not tell whether it is protected. A heartbeat field reaches only
 * one server, and is lost if that server is the leader that fails.
 */
@NullMarked
package dev.praetor.server.restart;

import org.jspecify.annotations.NullMarked;
