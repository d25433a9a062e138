package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the KV store (http-api.md 3.1). Null and empty values have the same JSON encoding.
 *
 * @param lockIndex the number of times the key has been locked
 * @param key arbitrary bytes; non-empty for single-key operations
 * @param flags 64 client-defined bits
 * @param value at most 512 KiB over HTTP by default
 * @param session the session that holds the lock, or empty
 */
@GoStruct("DirEntry")
public record DirEntry(
        @Unsigned long lockIndex,
        Bytes key,
        @Unsigned long flags,
        @Nullable Bytes value,
        @OmitEmpty String session,
        @Inline RaftIndex raftIndex) {}
