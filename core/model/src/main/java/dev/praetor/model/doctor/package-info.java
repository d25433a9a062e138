/**
 * The findings of {@code doctor}, and the rules that turn them into a report. Pure.
 *
 * <h2>The problem</h2>
 *
 * <p>One failure trips many checks, and the right fix for a check depends on what else is wrong. A server that gossips
 * with no other server may have a firewall problem, or it may be the only survivor and hold the last copy of the data.
 * A check that writes its own fix cannot tell these apart.
 *
 * <h2>The steps</h2>
 *
 * <ol>
 *   <li>A check returns an {@link Observation}: what it saw, and which {@link Problem} that is. It gives no advice.
 *   <li>{@link Advice} chooses the fix from the {@link Situation}, which includes the other problems. The server does
 *       this for its own checks.
 *   <li>On the agent, {@link Diagnosis} omits each problem whose declared cause is present, and orders the rest.
 * </ol>
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>A cause is at least as severe as its consequences, so omitting them never changes the exit code.
 *   <li>While the cluster accepts no writes, no fix suggests one, except to end that state.
 *   <li>No fix deletes a server's data directory, or stops an in-memory server before a snapshot is saved.
 * </ul>
 *
 * <p>A new problem needs a test that produces it, follows the fix and sees it clear; {@code ScenarioCoverageTest} fails
 * without one.
 */
@NullMarked
package dev.praetor.model.doctor;

import org.jspecify.annotations.NullMarked;
