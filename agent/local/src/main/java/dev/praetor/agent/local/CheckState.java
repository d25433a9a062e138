package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The persisted last update of a TTL check, or the last status of a check with a success threshold.
 *
 * @param expires the expiry time in seconds since the epoch; 0 for the latter
 */
@GoStruct("persistedCheckState")
public record CheckState(@Key("CheckID") String checkId, String output, String status, long expires) {}
