/**
 * The cluster version, which keeps what an older server cannot apply out of the Raft log.
 *
 * <h2>The problem</h2>
 *
 * <p>During a rolling upgrade, two releases share one log. The older one stops at a command that it does not know, and
 * silently differs if it knows the command but applies it by other rules. The operator also needs a time in which the
 * servers can still be downgraded.
 *
 * <h2>The invariant</h2>
 *
 * <p>Every server in the Raft configuration supports the cluster's version, and the log has no command of a higher one.
 * The version is in the log, so all servers change their rules at the same entry. It never falls.
 *
 * <h2>Who stores it</h2>
 *
 * <ul>
 *   <li>The first leader of a <em>new</em> cluster stores its newest version. It asks no other server, so one may be down.
 *       All other commands wait for that, so a successor still finds the cluster new and completes the work.
 *   <li>The leader of an <em>upgraded</em> cluster stores the newest version of the previous release, if that is missing.
 *       It asks no server either, because older ones are refused ({@code OldServers}), and commands wait in the same way.
 *       So at most two versions are live, and only the state machine knows the rules of lower ones.
 *   <li>{@code operator finish-upgrade} <em>raises</em> it, once every server has confirmed that it supports the newest
 *       version. A server that is down might return with the previous release.
 * </ul>
 *
 * <p>Three rules keep an older server from joining during a raise. The leader raises the version or adds a server, but
 * never both at once. It proposes the version in the term in which it asked the servers, so no other leader can have added
 * one. And it has applied all earlier entries before it adds a server, so it sees the raises of other leaders.
 *
 * <h2>The stored form</h2>
 *
 * <p>A version is stored as the names of its features, one log entry each, and servers report the names that they support.
 * A stored name does not show that its feature was ever used.
 *
 * <h2>An alternative</h2>
 *
 * <p>Enabling each feature with its first use needs a response from every server at an unpredictable time, and lets an
 * ordinary request end the chance to downgrade.
 */
@NullMarked
package dev.praetor.server.feature;

import org.jspecify.annotations.NullMarked;
