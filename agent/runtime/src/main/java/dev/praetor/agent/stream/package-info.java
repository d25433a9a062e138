/**
 * Lets all watchers of a service share one copy of it, and keeps DNS working while no server responds.
 * {@link dev.praetor.agent.stream.ServiceReads} puts the parts of every agent together, and
 * {@link dev.praetor.agent.stream.ClientReads} adds those of a client agent.
 *
 * <h2>Views</h2>
 *
 * <p><b>Problem.</b> A blocking query returns the whole service for every change. With one query per watcher, traffic
 * and memory grow with the number of watchers times the number of instances.
 *
 * <p><b>Invariant.</b> An agent has at most one <em>view</em> per service and token, whether the service is local, in
 * another datacenter or imported from a peer. A stream sends the view a snapshot, and then only the instances that change
 * (wire-grpc.md section 5). Blocking queries, the agent cache and the mesh all read the view through
 * {@code StreamedHealth}, each with its own filters.
 *
 * <p>A client agent opens every stream on a server of its own datacenter, which passes it on if necessary
 * ({@code RelayedStreams}). A server has views only for other datacenters, because its watch engine already shares the
 * results from its own state. Servers apply ACLs to a stream, so each token needs its own. {@code InstancePool} stores
 * the instances of all views, and charges the memory budget once for what they have in common.
 *
 * <p><b>States.</b> A {@code HealthView} has a type for each of its states, and logs each transition at the debug level:
 *
 * <ul>
 *   <li><em>Loading</em>: readers wait for a snapshot. The instances of a broken stream are served meanwhile, unless a change of
 *       permissions or a restore has ended it.
 *   <li><em>Behind</em>: a new snapshot has a lower index than the view has shown, so no reader gets it. The view waits for
 *       the stream to catch up, and replaces it with backoff. It also asks the leader, because a rebuilt cluster and a restore
 *       on Consul's servers look the same. If the leader's index is lower too, a snapshot at that index wakes every reader.
 *       The agent cache and the mesh outlive a view, so they apply the same rule with {@code MonotonicReads}.
 *   <li><em>Live</em>: events wake the readers. A broken stream is opened again, on the server that is current then.
 *   <li><em>Offline</em>: no local server responds, so blocking queries get the last known instances. A view of another
 *       datacenter ends instead, so that its readers learn that the datacenter is unreachable.
 *   <li><em>Ended</em>: the view is idle, its token was denied, or no stream is possible. If another attempt would fail
 *       in the same way, the ended view stays for up to a minute to prevent it.
 * </ul>
 *
 * <p>Watchers without a view pass on to {@code SharedQueries}, where identical ones share one blocking query.
 *
 * <p><b>Alternatives that fail.</b> Giving each reader its own query when a view does not fit needs far more memory than
 * the view did. Estimating a view's size from its events is several times too high, because decoded instances share
 * much of their content.
 *
 * <h2>Loading</h2>
 *
 * <p><b>Problem.</b> After a start or a change of server, all watched services load at once. Their instances pass through the
 * same event loop as every other response, so a small request would wait for seconds, most of all in a cold JVM.
 *
 * <p><b>Invariant.</b> While loads keep finishing, only a few per datacenter run at a time ({@code LoadQueue}). A <em>load</em>
 * is a stream up to the end of its snapshot, a view's query to the leader, or a watcher's first query for a service, which has
 * a wait time but no index. No other request enters the queue, and a view that a non-blocking query needs
 * goes ahead of the others.
 *
 * <p>A load may hang on a frozen server or a slow token lookup. If none of a datacenter's running loads finishes for half a
 * second, twice as many take their place. The usual limit applies again as they finish. That time passes more slowly while
 * the event loop is busy, or an agent that is short of CPU would lift the limit when it needs it most.
 *
 * <p><b>Alternatives that fail.</b> A fixed rate is too fast for a cold agent or too slow for a warm one. A limit for all
 * datacenters together lets an unreachable one hold up the others. Queueing every query for a service would delay the lookups
 * that the limit protects, so a first query without a wait time is not limited.
 *
 * <h2>Local reads</h2>
 *
 * <p><b>Problem.</b> Serving DNS from a view saves the RPC, but a stream says less than a response. It is silent both when
 * nothing changes and when its server is frozen, it omits hidden instances without saying so, and it lags behind
 * responses on other connections. Consul's servers also omit some events, such as a grant to the anonymous token.
 *
 * <p><b>Invariant.</b> A local response is one that a stale read from a server could have returned, is no older than its
 * last contact says, and includes what the agent has seen or written. {@code LocalView} serves a read only if all of these
 * hold, and sends it to a server otherwise:
 *
 * <ol>
 *   <li>The stream is open and has delivered its snapshot. A change of permissions ends the stream.
 *   <li>The stream's server has recently confirmed, over the stream's connection, that it hears from the leader
 *       ({@code StreamContact}).
 *   <li>No recent write of this agent affects the view, or the view has reached that write's index
 *       ({@code RecentWrites}).
 *   <li>A <em>reference read</em>, an ordinary unfiltered query with the same token, has recently agreed with the
 *       view's current snapshot. It is repeated periodically, and repeated differences close the view.
 *   <li>The view has reached the highest index that the agent has seen, or the reference read came from a server that
 *       had. The second case is the usual one, because a view's index moves only when its own service changes.
 * </ol>
 *
 * <p><b>States.</b> A service is counted, has a view, or pauses after one; {@code ViewPolicy} decides. Blocking queries
 * share the same view, and keep it open by their own rule. They follow the stream without these conditions, as in
 * Consul, because the next event wakes them.
 *
 * <p><b>Alternatives that fail.</b> Any successful RPC cannot count as contact, because streams stay on their server
 * when RPCs move to another. HTTP/2 pings say nothing about the leader, and Consul's servers close a connection that
 * sends them more often than every 15 seconds. Confirming each view with its own query costs as much as the reads, for an
 * agent that reads hundreds of services a few times a minute each. An index per service cannot order views, because a
 * response such as the list of all checks does not say which services lost an instance. Serving stale HTTP reads too
 * costs more than it saves under a mixed load, because they need a server's exact JSON and ACL header.
 *
 * <h2>DNS during an outage</h2>
 *
 * <p>The agent learns about a service from streams, from responses that it forwards and from its own writes, in no
 * particular order. It must not serve a copy once it knows of something newer. {@code SeenIndexes} therefore notes the
 * index and catalog rows of each {@code OrderedResponse} and event before any client gets it.
 *
 * <p>Views cannot cover an outage, because rarely read services have none. {@code OutageCopies} therefore keeps one
 * {@code IndexedCopy} per service and token, which shares the view's instances if there is a view. Without one, it holds
 * the results of the service's lookups, all at the same index. The agent cannot derive those from one unfiltered read,
 * because a response does not contain the protect threshold.
 *
 * <p>A copy is <em>outdated</em> once the agent has seen a higher index for its service or one of its nodes, or has made a
 * catalog write that affects it, or has seen a lower index for its service, which may be a restore. It is then not served,
 * and is read again in the background, from the leader unless a follower's index shows that its result is new enough. The
 * rule for views would be too strict here: any unrelated change just before an outage would disable all of DNS. The price
 * is that a copy misses a removal that the agent saw only as a row missing from a list.
 *
 * <p>A refresh costs as much as the whole result, however small the change. So a large copy stays in use while any view of
 * its service has reached the newest index, without the instances that the view does not confirm ({@code Witness}).
 * {@code RefreshBudget} paces the remaining refreshes of large results. If an outage finds a copy outdated, the name gets SERVFAIL, as every name does in Consul.
 *
 * <p>{@code DnsFallback} uses a copy only while {@code ServerOutage} finds that no server responds, so a reachable server
 * always decides what a token may see. A timeout on the read itself would break that, because a read is also slow if one
 * server is frozen or another datacenter is far away.
 *
 * <p>No server can reject a token during an outage, so the agent must learn of a deletion beforehand.
 * {@code CopyTokens} and {@code TokenWatches} do that.
 */
@NullMarked
package dev.praetor.agent.stream;

import org.jspecify.annotations.NullMarked;
