/**
 * Serves reads and blocking queries. {@link Watches} is the entry point.
 *
 * <h2>The problem</h2>
 *
 * <p>A blocking query names the index of the result that its client already has, and waits until the result's index is
 * higher. Thousands of clients may wait for the same service. Running the query, filtering it and encoding it for each
 * of them would make one write cost thousands of reads, and doing any of that on the apply thread would delay every
 * other write. Yet no client may sleep through a change.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A {@link dev.praetor.state.interest.Query} is a pure function of a state snapshot. It contains nothing about
 *       the caller, so equal queries can share a result.
 *   <li>Its {@link dev.praetor.state.table.Interest} names the rows that the result depends on, such as a key prefix.
 *   <li>A {@link Subscription} holds the latest result of one query, and is registered under the query's interest.
 *   <li>A {@link View} is that result after one ACL filter and one request filter, with its encoded bytes.
 *   <li>A {@link Waiter} is one blocking query. It is <em>parked</em> on a view, and holds no thread.
 *   <li>To <em>mark</em> a subscription is to store the index of a commit that touched its interest.
 * </ul>
 *
 * <pre>
 *  interest            subscription           views                     waiters
 *  service "web" ----> health of "web" --+--> all instances ----------> 5,000 clients
 *                      (evaluated once)  +--> passing, for policy A --> 300 clients
 *                                             (filtered once each)
 * </pre>
 *
 * <p>The apply thread only marks. An executor then evaluates each marked subscription that has waiters, on the latest
 * snapshot, so a burst of writes may cause a single evaluation. The work of computing results thus grows with the
 * number of distinct results, not with the number of clients.
 *
 * <h2>The invariant</h2>
 *
 * <p>If a parked waiter's result has changed, then an evaluation that will see the change is on its way. The danger is
 * a commit that arrives after a request has evaluated its query, but before its waiter is parked. No lock excludes
 * that. Instead, each side writes first and then reads what the other side writes:
 *
 * <pre>
 *  request thread                        apply thread
 *  1. register the interest              a. publish the new snapshot
 *  2. evaluate; respond if newer         b. mark the subscriptions that it touches
 *  3. park the waiter                    c. if one has waiters, schedule its evaluation
 *  4. check the latest snapshot again    d. record that all marks are set
 * </pre>
 *
 * <p>If step 4 comes after (a), it sees the change itself. Otherwise steps 1 and 3 came before (a), so (b) finds the
 * subscription and (c) finds the waiter. Both may happen, and the thread that removes the waiter from its list is the
 * one that responds. {@link Subscription} explains when step 4 may use a cached result, which is the purpose of (d).
 *
 * <p>The argument needs an interest that covers every row that can affect the result. An interest that is too wide only
 * costs an evaluation: the result's index is unchanged, and the waiters stay parked.
 *
 * <h2>States of a waiter</h2>
 *
 * <pre>
 *           +--------+  the result's index is higher   +---------+  responds with the
 *  new ---> | parked | ------------------------------> | removed |  current result
 *           +--------+  or the wait time is over       +---------+
 *               |       or the whole state is replaced
 *               |       or the leader finds the index too high ({@code LostIndexCheck})
 *               |       or leadership is lost (unless the query allows stale results)
 *               +-----> canceled by the caller, without a response
 * </pre>
 *
 * <p>A response may therefore have an unchanged index, which Consul's API allows. Consistent queries that wake together
 * share one leadership check before they respond.
 *
 * <p>A view without waiters stays in {@link IdleViews} for a while, because its clients usually return at once with the
 * new index. A subscription ends with its last view. Non-blocking reads use the same views, but create one only for a
 * query that is repeated ({@link RecentQueries}).
 *
 * <h2>Why not something simpler</h2>
 *
 * <p>A lock around "evaluate and park" would close the race too, but the apply thread would then wait for the slowest
 * query. Waking every waiter of a table on each write needs no interests, but then one flapping health check would run
 * every health query in the cluster again.
 */
@NullMarked
package dev.praetor.server.watch;

import org.jspecify.annotations.NullMarked;
