/**
 * Keeps track of client agents that send heartbeats instead of gossiping.
 *
 * <h2>The problem</h2>
 *
 * <p>Such an agent can only dial out, so its heartbeats are the only evidence that it is alive. But they also stop when its
 * server dies, and nobody counts them during an election. A wrong verdict is expensive: it takes the node's services out
 * of DNS and releases its locks. And with 100,000 agents, heartbeats can neither enter the Raft log nor all reach the
 * leader.
 *
 * <h2>The parts</h2>
 *
 * <pre>
 * agent --heartbeat--&gt; any server --report--&gt; leader --Raft--&gt; row --event--&gt; MemberReconciler --&gt; serfHealth
 * HeartbeatSender      HeartbeatReceiver      Liveness          AllMembers
 * </pre>
 *
 * <ul>
 *   <li>An agent is <em>attached</em> to a server from a heartbeat until the heartbeats stop for the expiry time. The
 *       server holds each call until the next one is due, so it can respond early to deliver an event.
 *   <li>A server reports only changes among its attached agents. Its reports form a <em>session</em>. Any failure ends
 *       the session, and the next one starts with a full list, so the two sides never disagree.
 *   <li>The leader stores each agent's membership as a <em>row</em>: alive, failed or left. A row changes only when the
 *       membership does. Every server presents the rows as pool members, so the rest of the server sees no difference.
 * </ul>
 *
 * <h2>The invariant</h2>
 *
 * <p><b>An agent fails only after it had a whole expiry time to reach a server whose reports the leader hears.</b>
 *
 * <ul>
 *   <li>An agent stays alive while any session has it attached, so moving to another server needs no coordination.
 *   <li>When a session ends or a term starts, the leader has lost evidence, and the agents concerned get a <em>grace
 *       period</em> of one expiry time. For those that have not returned, it is extended while others keep arriving, because
 *       thousands of TLS handshakes may take longer. Only the first return of a live agent counts, so churn extends nothing.
 *   <li>A server that cannot report says so in its responses, and its agents try another. It tells about 200 agents per
 *       second, because the cause may be only a slow election. Their arrivals extend the grace period of the rest.
 *   <li>Time in which a server has a backlog of TLS handshakes does not count for its agents. No session ends when a load
 *       balancer restarts, but all agents need a new connection. Like the grace period, this adds at most five minutes.
 *   <li>Time in which a process was paused does not count. A server that was paused ends its session.
 *   <li>Servers also report an agent whose heartbeat is <em>overdue</em>, so the leader knows before the first expiry whether
 *       most agents went silent together. {@link dev.praetor.server.heartbeat.MassSilence} then spares those for a while.
 * </ul>
 *
 * <p>An attachment outlives the agent's move to another server, so a report may be older than the row. It names the index
 * of the row that its server saw, and changes only that version of the row. Otherwise an old attachment would bring back
 * an agent that has left. A live agent is not affected, because its next heartbeat creates a new report.
 *
 * <h2>Restarts and clones</h2>
 *
 * <p>Private addresses repeat, so a cloned machine can have an agent's name, ID and address. Each process therefore sends a
 * random <em>process secret</em>. It is not stored in the row.
 *
 * <ul>
 *   <li>A new process is <em>pending</em>: it keeps a live node alive, but cannot leave and does not sync. Its server asks
 *       all servers for a <em>rival</em>, which is another process that is attached as that agent. A server that has one
 *       responds to its held heartbeat. A running process sends the next at once, and a dead one does not.
 *   <li>Without a rival, the process is <em>admitted</em> once its row is alive. It then names that row's index, and is not
 *       checked when it moves, unless the row has changed since.
 *   <li>With a rival, the server rejects it until the row changes. A server that has forgotten this, as after its restart,
 *       checks again. If the holder is unreachable in just those seconds, both run until they meet on one server.
 * </ul>
 *
 * <h2>Trust</h2>
 *
 * <p>A heartbeat needs the node's certificate, or {@code node:write} on it. Reports carry no token. Instead, the leader
 * calls back the Raft peer that a new session names, and has it confirm the session's secret.
 *
 * <p>Only a token that has the permission can attach a process. That server then recognizes the process by its secret, so
 * "cannot verify" need not mean "dead": its heartbeats count while lookups are unavailable, and for a bounded time after a
 * rejection. This only keeps a live row alive or lets it leave, and ends when the row does. See
 * {@link dev.praetor.server.heartbeat.VerifiedAgents}.
 *
 * <p>A server's memory ends with its process, so each response also has a <em>voucher</em>: an HMAC of the agent's details, process
 * secret, token and row index, with a replicated key. With it, another or a restarted server recognizes the process while lookups
 * are unavailable. It is void once the row changes, and gives a rejected token no time.
 *
 * <h2>Alternatives that do not work</h2>
 *
 * <p>Failing an agent when its connection closes would fail thousands whenever a server or load balancer restarts. Keeping
 * the membership only in the leader's memory would leave a new leader unable to tell these agents' nodes from those of
 * reaped gossip members, which it must remove.
 */
@NullMarked
package dev.praetor.server.heartbeat;

import org.jspecify.annotations.NullMarked;
