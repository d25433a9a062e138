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
 *   <li>{@code operator finish-upgrade} <em>raises</em> it, once every server has confirmed that it supports the newest
 *       version. A server that is down might return with the previous release.
 * </ul>
 *
 * <p>Three rules keep an older server from joining during a raise. The leader raises the version or adds a server, but
 * never both at once. It proposes the version in the term in which it asked the servers, so no other leader can have added
 * one. And it has applied all earlier entries before it adds a server, so it sees the raises of other leaders.
 *
 * <h2>The stored form, and 0.8.0</h2>
 *
 * <p>Release 0.8.0 has no version. It stores the name of each feature with the feature's first use, and some of those
 * names change how entries are applied ({@link dev.praetor.model.feature.Feature}). A version is therefore stored as
 * names too, and the state machine still reads the names. So both releases apply every entry alike, whichever leads.
 *
 * <p>Version 1 consists of the features that 0.8.0 enables on demand. A leader stores its missing names before its first
 * command, again without asking, because servers before 0.8.0 are refused ({@code OldServers}). A stored name therefore
 * does not show that its feature was ever used. A leader of 0.8.0 assumes that for two names, which is harmless: it
 * assigns virtual IPs, and reserves the node name {@code agentless} unless a node has it.
 *
 * <h2>Alternatives</h2>
 *
 * <p>A separate entry for the number would need a key that 0.8.0 keeps in a restore, or the replicas would differ. It
 * keeps only the names of features, and rejects every server that lacks one of them, including its own release.
 *
 * <p>Enabling each feature with its first use needs a response from every server at an unpredictable time, and lets an
 * ordinary request end the chance to downgrade.
 */
@NullMarked
package dev.praetor.server.feature;

import org.jspecify.annotations.NullMarked;
