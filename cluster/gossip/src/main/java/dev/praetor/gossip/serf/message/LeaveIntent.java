package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * Announces that a member is leaving or is being forced to leave.
 *
 * @param lTime the time on the member clock
 * @param prune whether to reap the member immediately
 */
@GoStruct("serf.messageLeave")
public record LeaveIntent(@Unsigned long lTime, String node, boolean prune) {}
