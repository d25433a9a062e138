package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.RowCodec;

/** Records the index at which a key was deleted. Kept until reaped, even if the key is recreated. */
public record Tombstone(Bytes key, @Unsigned long index) {

    static final RowCodec<Tombstone> CODEC = RowCodec.of(
            (tombstone, out) -> {
                out.rawString(tombstone.key);
                out.uint64(tombstone.index);
            },
            in -> new Tombstone(in.rawString(), in.uint64()));
}
