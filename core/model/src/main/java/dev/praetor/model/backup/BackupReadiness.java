package dev.praetor.model.backup;

import dev.praetor.model.wire.GoStruct;

/**
 * Whether a server would save snapshots as the leader. Reading it needs no token, so it names no destination.
 *
 * @param configured whether its own configuration has a schedule
 * @param disabled whether its configuration sets {@code embedded = false}
 * @param scheduled whether it has a schedule, either its own or an inherited one
 * @param problem what is wrong with that schedule, as a phrase that follows the node name; empty if nothing is
 */
@GoStruct("BackupReadiness")
public record BackupReadiness(boolean configured, boolean disabled, boolean scheduled, String problem) {}
