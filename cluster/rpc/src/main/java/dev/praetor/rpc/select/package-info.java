/**
 * Selects the server of a datacenter that gets an agent's calls, and moves the calls when that server goes bad. A client agent
 * has one {@code ServerHealth} for its own datacenter, and a server has one for each remote datacenter. They differ only in
 * their timing ({@code Network}) and in their source of addresses ({@code ServerChoice}).
 *
 * <h2>The problem</h2>
 *
 * A crashed server closes its connections, so its calls fail at once. A frozen, partitioned or leaderless
 * server keeps them open. Its calls would wait for the 40 seconds of the keepalive, which outlasts most sessions. But a
 * slow call does not prove that its server is bad: the call may be expensive, or the whole cluster may be busy or in an
 * election. If every agent then switched, the new connections and repeated calls would cause the outage.
 *
 * <h2>The rule</h2>
 *
 * An agent leaves a server only for one that is <em>demonstrably better at the same time</em>. A server is {@code
 * SILENT}, {@code RESPONDS} (it serves stale reads), or {@code USABLE} (it is in contact with the leader, and can forward
 * to it). Ordinary responses count as evidence, so a busy agent rarely probes, and never leaves a slow server that still
 * makes progress.
 *
 * <p>A failed call never selects a server. If it got no response or found no leader, it starts a probe, and its router retries
 * it. A server that joins or returns gets calls only after a probe, or if gossip has removed the current one.
 *
 * <p>A server that shuts down first reports that it has no leader, and then refuses connections. A failed dial therefore
 * cancels its earlier responses, so that the agent does not wait for an election in which that server has no part.
 *
 * <p>{@code ServerHealth} applies the rule for all users: RPCs, token lookups, DNS, streams, replication and
 * heartbeats. It keeps a {@code ServerWatch} for each server that has waiting calls, not only for the current one, because
 * blocking queries and streams outlive a change of server.
 *
 * <pre>
 * TRUSTED     a call is slow or fails, or a probe is due   -> PROBING     probe this server
 * PROBING     it is not usable in time                     -> SEARCHING   probe the others, one after another
 * SEARCHING   another one is better                        -> LEAVING     give this server a last chance, unless it is silent
 * SEARCHING   none is better                               -> DISTRUSTED  pause
 * LEAVING     the last chance has passed                   -> DISTRUSTED  switch, and move the waiting calls
 * DISTRUSTED  the pause has ended, and calls still wait    -> PROBING
 * any state   this server proves usable                    -> TRUSTED
 * </pre>
 *
 * Each transition is logged with its reason at the debug level, and those of a routine probe at the trace level.
 *
 * <p>A call that must not be repeated stays with its server, which may only be pausing. It fails once it has waited for
 * seven seconds of silence and another server is better.
 *
 * <p>Behind a load balancer, a search opens a new connection, which <em>supersedes</em> the old one. No probe reaches a
 * superseded connection, so it keeps its last condition. Streams have a connection of their own, which may lead to yet
 * another server, so {@code ServerStreams} gives it a short keepalive.
 *
 * <h2>Errors that describe the server</h2>
 *
 * Most errors describe the request, and go to the caller. But a usable server may be at its rate limit, or unable to reach
 * another datacenter; {@code Obstacle} lists these <em>rejections</em>. A rejected call that had no effect moves to a
 * <em>substitute</em>: a server that a probe has just found usable, below its limit, and able to reach that datacenter. A call
 * moves at most twice, and waits at most two seconds for each search. Without a substitute, its caller gets the error.
 *
 * <p>{@code Detours} shares one search among all calls with the same rejection, and keeps the result for one probe interval. So
 * when every server is limited or cut off, the extra load is a few probes, however many calls fail. After a slow search has failed,
 * calls stop waiting for the next ones, which keeps a real outage from delaying every request.
 *
 * <p>A limit moves only the rejected calls. If it moved the agents, they would carry the overload from server to server. An agent
 * does leave a server that is cut off, once that server fails the probe that the substitute passes. Behind a load balancer, the
 * only substitute is a new connection, so a limit moves the agent too. Both kinds of switch back off to the period of rebalancing.
 *
 * <p>Three other errors also depend on the server, but move no call. {@code TOKEN_UNVERIFIED} starts a probe, as a missing leader
 * does. {@code INDEX_NOT_APPLIED} follows a slow call, which has already started one. The callers of a method that may be {@code
 * UNKNOWN_METHOD} have their own fallbacks.
 *
 * <h2>Outages</h2>
 *
 * Some callers have a fallback: a token lookup has the down policy, and a prepared query has its next target. One server's failure
 * must not trigger the fallback, but a real outage must do so promptly. {@code ServerHealth} keeps one verdict:
 *
 * <pre>
 * REFUSED      every probe of a search has failed                 such calls are not retried
 * SILENT       searches have had no response for seven seconds    their reads also stop waiting
 * UNREACHABLE  no remote server responded to rebalancing          all calls fail without dialing, as in Consul
 * LEADERLESS   no local server has been usable for seven seconds  token lookups do not wait for an election
 * </pre>
 *
 * A slow handshake or an ordinary election is therefore no outage. Any response ends the first three, and one from the leader
 * ends the last. A search's verdict also expires after seven seconds.
 *
 * <h2>Why it causes no stampede</h2>
 *
 * {@code Pacing} holds the times. A search starts after at least 600 ms of silence, or twice that across a WAN. If the
 * server responds but has no leader, the search waits for as long as an election usually takes. All waits grow with the
 * round-trip time and after each switch, and their jitter grows with the size of the datacenter. Afterward, {@code
 * ServerRebalancer} spreads the agents out again.
 *
 * <p>A search that moves nobody still costs handshakes. Among thousands of agents, those would keep the servers slow, and
 * start more searches. So beyond 1,000 agents, a search also waits for up to six seconds more, unless DNS must know whether
 * any server responds, or a slow handshake of the previous search has just completed.
 *
 * <h2>What does not work</h2>
 *
 * Short timeouts turn overload into retries, and cannot apply to blocking queries. Gossip takes several seconds, and knows
 * neither whether RPCs get through nor whether a server has a leader. Trying the next server without a probe may reach one that
 * is cut off, and its stale reads take DNS back in time.
 */
@NullMarked
package dev.praetor.rpc.select;

import org.jspecify.annotations.NullMarked;
