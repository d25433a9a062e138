/**
 * Keeps PostgreSQL servers out of discovery that pass their own check, but must not be used.
 *
 * <h2>The problem</h2>
 *
 * <p>A probe sees one server. After a failover, the old primary still says that it is a primary, and a write to it is
 * lost. Only a comparison shows that: copies of one database share a <i>system identifier</i>, and each promotion starts
 * a higher <i>timeline</i>. A replica that has stopped replicating needs a comparison too, because it is still better than
 * no replica.
 *
 * <h2>The design</h2>
 *
 * <p>A check with a role puts these facts into its output ({@code DatabaseReport}), so they arrive in the same write as
 * the status, from agents and servers alike. As the last step of that command, {@link DatabaseArbiter} compares the
 * servers of that system, and adds or removes an <i>exclusion</i>. That is a derived critical check, like a drain, so every
 * client of Consul understands it. It exists only in the catalog, and anti-entropy leaves it alone.
 *
 * <h2>The invariants</h2>
 *
 * <p>They hold after every command, for the checks of one service and one system that are not critical:
 *
 * <ul>
 *   <li>A primary is excluded if a higher timeline has ever been listed. That timeline is stored apart from the instances,
 *       so it outlives their failure and deregistration, and a restore. An operator erases it by deregistering an exclusion.
 *   <li>Only one server of the highest timeline is listed, and the one that was listed first stays. Several instances may
 *       lead to that server, such as poolers, so servers are told apart by their start time. This kind of exclusion ends
 *       when the listed server fails, because a failover with a shared disk keeps its timeline and looks the same.
 *   <li>A replica that is behind is excluded while another replica is not, and a primary serves under any name.
 * </ul>
 *
 * <p>An output without facts, as from a full server or a restarted agent, leaves the check's last facts in force, until
 * the database has the other role. Primaries
 * are compared only within a service, so that a token for one service cannot remove the primary of another.
 *
 * <h2>Alternatives</h2>
 *
 * <p>A leader task would act one write too late, so both primaries would be listed in between. Rewriting the report before
 * the log, as flap damping does, changes only the row that is being written: a hung primary sends no report, and would stay
 * until its probe times out. The state machine has neither gap, and needs no care at an election. The price is that these
 * rules, including the format of the output, can change only with a new cluster version.
 */
@NullMarked
package dev.praetor.state.database;

import org.jspecify.annotations.NullMarked;
