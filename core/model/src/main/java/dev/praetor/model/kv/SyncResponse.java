package dev.praetor.model.kv;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * The response of {@code PUT /v1/praetor/sync}.
 *
 * @param index the index of the write, or the current index if nothing had to change
 * @param changed whether anything was written
 */
@GoStruct("SyncResponse")
public record SyncResponse(@Unsigned long index, boolean changed) {}
