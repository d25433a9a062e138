package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * Announces that a member has joined or is still present.
 *
 * @param lTime the time on the member clock
 */
@GoStruct("serf.messageJoin")
public record JoinIntent(@Unsigned long lTime, String node) {}
