/**
 * Streams service health to client agents and serves queries from the resulting views (wire-grpc.md sections 4 and 5).
 * {@link dev.praetor.agent.stream.ClientReads} puts the parts together.
 *
 * <h2>Local reads</h2>
 *
 * <p><b>Problem.</b> A <em>view</em> holds the instances of one service as one token sees them, and a stream keeps it up
 * to date. Serving stale reads from it saves the RPC, but a stream says less than a response does. It is silent both when
 * nothing changes and when its server is frozen, it omits hidden instances without saying so, and it lags behind a write
 * that the same agent has just made.
 *
 * <p><b>Invariant.</b> A local response is one that a stale read from a server could have returned, is no older than its
 * last contact says, and includes the agent's own writes. {@code LocalView} serves a read only if all of these hold, and
 * sends it to a server otherwise:
 *
 * <ol>
 *   <li>The stream is open and has delivered its snapshot. A change of permissions ends the stream.
 *   <li>The stream's server has recently confirmed, over the stream's connection, that it hears from the leader
 *       ({@code StreamContact}).
 *   <li>No recent write of this agent affects the view, or the view has reached that write's index
 *       ({@code RecentWrites}).
 *   <li>A <em>reference read</em>, an ordinary unfiltered query with the same token, has succeeded since the snapshot.
 *   <li>For HTTP only: ACLs can hide no instance from the token, and the reference read contained the current version of
 *       every node and service ({@code ServerForm}).
 * </ol>
 *
 * <p><b>States.</b> A service is counted, has a view, or pauses after one; {@code ViewPolicy} decides. Blocking queries
 * share the same view, and keep it open by their own rule.
 *
 * <p><b>Alternatives that fail.</b> Any successful RPC cannot count as contact, because streams stay on their server
 * when RPCs move to another. HTTP/2 pings say nothing about the leader, and Consul's servers close a connection that
 * sends them more often than every 15 seconds. Confirming each view with its own query costs as much as the reads, for an
 * agent that reads hundreds of services a few times a minute each.
 *
 * <h2>DNS during an outage</h2>
 *
 * <p>Views cannot cover an outage, because rarely read services have none. {@code DnsFallback} therefore records every
 * result, and uses it only while {@code ServerOutage} finds that no server responds. The invariant is that a reachable
 * server always decides what a token may see. A timeout on the read itself would break that, because a read is also slow
 * if one server is frozen or another datacenter is far away.
 *
 * <p>No server can reject a token during an outage, so the agent must learn of a deletion beforehand.
 * {@code TokenWatches} does that.
 */
@NullMarked
package dev.praetor.agent.stream;

import org.jspecify.annotations.NullMarked;
