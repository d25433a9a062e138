package dev.praetor.server.history;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;

/**
 * The status of a check that is not passing.
 *
 * @param index the index at which the check entered this status
 */
@GoStruct("CheckStatus")
record CheckStatus(
        String node,
        @Key("CheckID") String checkId,
        String status,
        @Unsigned long index) {}
