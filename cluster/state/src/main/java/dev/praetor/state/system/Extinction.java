package dev.praetor.state.system;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.RowCodec;

/** Records that a subject of the {@link Marks} was deleted, so that its mark can be found and removed later. */
public record Extinction(@Unsigned long index, MarkKind kind, String name) {

    static final RowCodec<Extinction> CODEC = RowCodec.of(
            (extinction, out) -> {
                out.uint64(extinction.index);
                out.string(extinction.kind.letter());
                out.string(extinction.name);
            },
            in -> new Extinction(in.uint64(), MarkKind.ofLetter(in.string()), in.string()));
}
