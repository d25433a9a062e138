package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;

/**
 * When a key expires.
 *
 * @param millis in milliseconds since 1970
 * @param modifyIndex the only version of the key that expires. Consul changes keys without updating
 *     their deadlines
 */
public record Deadline(Bytes key, long millis, @Unsigned long modifyIndex) {

    public boolean appliesTo(DirEntry entry) {
        return entry.raftIndex().modifyIndex() == modifyIndex;
    }
}
