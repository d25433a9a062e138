/**
 * Keeps traffic away from instances that have probably hung or lost their machine.
 *
 * <h2>The problem</h2>
 *
 * <p>A hung program fails its check only after the probe's timeout, and a dead machine only after gossip's verdict. Both
 * show much earlier: a probe is overdue, or gossip suspects the node. But that evidence is uncertain. An overload slows
 * every instance at once, and removing them all would turn it into an outage. Removing a database's only primary closes its
 * sessions. No agent can rule that out, because it sees only its own instances.
 *
 * <h2>The parts</h2>
 *
 * <pre>
 * agent's report, server's probes, gossip --&gt; Doubts --&gt; MarkPlan --&gt; SuspicionTask --Raft--&gt; marks
 * </pre>
 *
 * <p>A <em>doubt</em> says that one check may be about to fail; gossip's are about {@code serfHealth}. It exists only in
 * the leader's memory. A <em>mark</em> is the same critical check that an agent adds for a closed port, with another ID.
 * It belongs to one instance, so a suspected node can keep its primary and lose its replica.
 *
 * <h2>The invariants</h2>
 *
 * <ul>
 *   <li><b>At most half of a group is marked.</b> A <em>group</em> is the instances with the same name, tags and health.
 *       The marks are planned again several times per second, so they are also lifted when the other half fails or is drained.
 *   <li><b>A mark does not outlive its cause.</b> Every doubt has a lease, which its source renews. A new leader gives
 *       the marks that it finds one short lease. Snapshots omit marks, and none is written while a downgrade is possible.
 *   <li><b>The instance does not return between its mark and its failure.</b> So a probe that fails only lets its lease
 *       run out. The mark goes as soon as the catalog has the failure. The exception is a check that moves to another server,
 *       or that a server starts with a new definition: it has no response times yet, so only its timeout removes the instance.
 *   <li><b>False suspicions cause few writes.</b> A doubt must last for a moment before it counts, which lets a second
 *       probe or a refutation arrive. Each false one doubles that time for its check.
 * </ul>
 *
 * <h2>Alternatives that do not work</h2>
 *
 * <p>An agent could write the mark itself, and the leader could reject it. But a limit that is checked only then empties
 * the service when the others fail later, and Consul's servers would not check it at all. Applying the limit to each query
 * would leave out streams, peers and every client that filters by itself.
 */
@NullMarked
package dev.praetor.server.suspicion;

import org.jspecify.annotations.NullMarked;
