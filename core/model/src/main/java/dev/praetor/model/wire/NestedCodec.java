package dev.praetor.model.wire;

import java.util.function.BiConsumer;
import java.util.function.Function;

/** The codec for a Go type with a custom binary encoding in msgpack (wire-rpc.md section 5.1). Never read from JSON. */
public record NestedCodec<T>(
        T zero,
        String goType,
        BiConsumer<T, JsonWriter> jsonWriter,
        BiConsumer<T, MsgpackWriter> writer,
        Function<MsgpackReader, T> reader)
        implements Codec<T> {

    @Override
    public void writeJson(T value, JsonWriter out) {
        jsonWriter.accept(value, out);
    }

    /** Always throws. No user input contains such a value, so a call is a bug. */
    @Override
    public T readJson(JsonReader in, T current) {
        throw new UnsupportedOperationException(goType + " is never read from JSON");
    }

    @Override
    public void writeMsgpack(T value, MsgpackWriter out) {
        out.nested(inner -> writer.accept(value, inner));
    }

    @Override
    public T readMsgpack(MsgpackReader in) {
        return reader.apply(in.nested());
    }
}
