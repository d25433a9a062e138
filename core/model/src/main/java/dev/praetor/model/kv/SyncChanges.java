package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code PUT /v1/praetor/sync}.
 *
 * @param delete full key names
 */
@GoStruct("SyncChanges")
public record SyncChanges(
        @Nullable List<SyncEntry> set, @Nullable List<Bytes> delete) {

    public List<SyncEntry> setOrEmpty() {
        return set == null ? List.of() : set;
    }

    public List<Bytes> deleteOrEmpty() {
        return delete == null ? List.of() : delete;
    }
}
