package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The persisted last update of a TTL check.
 *
 * @param expires the expiry time in seconds since the epoch
 */
@GoStruct("persistedCheckState")
public record CheckState(@Key("CheckID") String checkId, String output, String status, long expires) {}
