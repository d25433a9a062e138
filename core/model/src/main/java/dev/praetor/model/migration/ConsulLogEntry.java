package dev.praetor.model.migration;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/** An entry of Consul's Raft log, as its leader sends it (wire-rpc.md section 10). */
@GoStruct("raft.Log")
public record ConsulLogEntry(
        @Unsigned long index,
        @Unsigned long term,
        int type,
        @Nullable Bytes data,
        @Nullable Bytes extensions) {

    /** Returns the data, which is empty if it was nil. */
    public Bytes payload() {
        return data == null ? Bytes.EMPTY : data;
    }

    /** Returns the extensions, which are empty for an ordinary command. */
    public Bytes chunkHeader() {
        return extensions == null ? Bytes.EMPTY : extensions;
    }
}
