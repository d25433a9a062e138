package dev.praetor.model.kv;

import dev.praetor.model.wire.GoStruct;

/**
 * The log command for an {@link ExpiringKeyRequest}.
 *
 * @param deadline in milliseconds since 1970, by the leader's clock
 */
@GoStruct("SetExpiringKey")
public record SetExpiringKey(DirEntry dirEnt, boolean cas, long deadline) {}
