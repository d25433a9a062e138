package dev.praetor.state.system;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.RowCodec;

/**
 * The index at which the result of one kind of query about one subject last changed.
 *
 * @param name the subject, in lowercase except for session IDs
 */
public record Mark(MarkKind kind, String name, @Unsigned long index) {

    static final RowCodec<Mark> CODEC = RowCodec.of(
            (mark, out) -> {
                out.string(mark.kind.letter());
                out.string(mark.name);
                out.uint64(mark.index);
            },
            in -> new Mark(MarkKind.ofLetter(in.string()), in.string(), in.uint64()));
}
