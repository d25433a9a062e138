package dev.praetor.grpc.catalog;

import dev.praetor.base.Bytes;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.grpc.proto.MessageWriter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes free-form maps as {@code google.protobuf.Struct}, where every number is a double. */
final class ProtoStructWriter {

    private static final int FIELDS = 1;
    private static final int VALUES = 1;

    private static final int NULL = 1;
    private static final int NUMBER = 2;
    private static final int TEXT = 3;
    private static final int FLAG = 4;
    private static final int STRUCT = 5;
    private static final int LIST = 6;

    private ProtoStructWriter() {}

    static void struct(MessageWriter out, Map<?, ?> values) {
        values.forEach((key, value) -> out.message(
                FIELDS,
                key,
                (entry, name) ->
                        entry.text(1, String.valueOf(name)).message(2, new Value(value), ProtoStructWriter::value)));
    }

    /** Wraps a nullable value, because its enclosing message is written even for null. */
    private record Value(@Nullable Object content) {}

    private static void value(MessageWriter out, Value value) {
        switch (value.content()) {
            case null -> out.oneOf(NULL, 0L);
            case Boolean flag -> out.oneOf(FLAG, flag ? 1L : 0L);
            case Number number -> out.oneOf(NUMBER, number.doubleValue());
            case JsonNumber number -> out.oneOf(NUMBER, Double.parseDouble(number.text()));
            case Bytes bytes -> out.oneOf(TEXT, Base64.getEncoder().encodeToString(bytes.array()));
            case Map<?, ?> map -> out.message(STRUCT, map, ProtoStructWriter::struct);
            case List<?> list -> out.message(LIST, list, ProtoStructWriter::list);
            case Object text -> out.oneOf(TEXT, text.toString());
        }
    }

    private static void list(MessageWriter out, List<?> values) {
        values.forEach(value -> out.message(VALUES, new Value(value), ProtoStructWriter::value));
    }
}
