package dev.praetor.state.kept;

import dev.praetor.base.Bytes;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.RowCodec;

/**
 * A snapshot record for a feature that is not implemented. It is stored verbatim and written back unchanged. Once the
 * feature exists, its records move to their own table
 * (docs/internals/decisions.md#a-restore-is-a-sequence-of-log-commands).
 *
 * @param type the snapshot record type (wire-rpc.md section 8.2)
 * @param key the ID or name, unique within the type
 * @param value the msgpack encoding
 */
public record KeptRecord(int type, Bytes key, Bytes value) implements HeapSize.Tracked {

    private static final int OBJECT_BYTES = 24;
    private static final Bytes CHECK_PREFIX = Bytes.of(Agentless.DEFINITION_PREFIX);

    static final RowCodec<KeptRecord> CODEC = RowCodec.of(
            (kept, out) -> {
                out.int32(kept.type);
                out.rawString(kept.key);
                out.rawString(kept.value);
            },
            in -> new KeptRecord(in.int32(), in.rawString(), in.rawString()));

    /**
     * Counts a check's definition three times, because the leader and the probing server each keep another copy, and
     * may be the same server.
     */
    @Override
    public long heapBytes() {
        int copies = key.startsWith(CHECK_PREFIX) ? 3 : 1;
        return OBJECT_BYTES + HeapSize.of(key) + copies * HeapSize.of(value);
    }
}
