package dev.praetor.model.recovery;

import dev.praetor.model.wire.GoStruct;

/**
 * A completed recovery.
 *
 * @param leader the node name of the only voter
 * @param snapshot the path of the snapshot that it saved first
 */
@GoStruct("RecoveryResult")
public record RecoveryResult(String leader, String snapshot) {}
