package dev.praetor.state.table;

import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The encoding of a row in a Raft snapshot: one or more msgpack values. Stateless. */
public interface RowCodec<R> {

    void write(R row, MsgpackWriter out);

    /**
     * Reads one row.
     *
     * @throws dev.praetor.model.wire.MsgpackException if it is malformed
     */
    R read(MsgpackReader in);

    /** Writes the parts of a row that the replica check compares. */
    default void writeCompared(R row, MsgpackWriter out) {
        write(row, out);
    }

    /** Adapts a model codec. */
    static <R> RowCodec<R> of(Codec<R> codec) {
        return of((row, out) -> codec.writeMsgpack(row, out), codec::readMsgpack);
    }

    /** Combines a writer and a reader. */
    static <R> RowCodec<R> of(BiConsumer<R, MsgpackWriter> writer, Function<MsgpackReader, R> reader) {
        return new RowCodec<>() {
            @Override
            public void write(R row, MsgpackWriter out) {
                writer.accept(row, out);
            }

            @Override
            public R read(MsgpackReader in) {
                return reader.apply(in);
            }
        };
    }
}
