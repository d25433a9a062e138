package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A key that a sync writes.
 *
 * @param key the full name
 * @param flags the flags of a new key; an existing key keeps its own
 */
@GoStruct("SyncEntry")
public record SyncEntry(
        Bytes key,
        @Nullable Bytes value,
        @OmitEmpty @Unsigned long flags) {}
