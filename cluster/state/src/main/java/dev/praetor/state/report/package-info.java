/**
 * Config reports: which version of a KV prefix each service instance has applied or rejected.
 *
 * <p>A report is a row of its own table, so writing it touches no catalog or KV watcher. The invariant is that every
 * row has an instance: the command that removes an instance, or gives its ID to another service, also removes its rows.
 * They are adjacent, so that needs no scan. Permissions and health are read from the instance and never copied.
 *
 * <p>Keeping reports in the leader's memory would save log entries, but an election would then lose a rejection just
 * when {@code kv sync} waits for it. Keeping them in check outputs or service metadata would wake every client of the
 * service once per instance and change.
 *
 * <p>User snapshots omit the table. A restore changes every index, so the reports would describe nothing.
 */
@NullMarked
package dev.praetor.state.report;

import org.jspecify.annotations.NullMarked;
