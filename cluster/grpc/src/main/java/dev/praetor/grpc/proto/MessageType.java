package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.protobuf.WireType;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A protobuf message type and its codec. Declare one with {@link ProtoFile#message}. Its table is evaluated on first
 * use, so unused types cost almost nothing. Thread-safe.
 *
 * @param <T> the Java type of the messages
 */
public final class MessageType<T> extends ValueType {

    private static final int DESCRIPTOR_TYPE = 11;

    private final ProtoFile file;
    private final String name;
    private final Class<?> recordType;
    private final Consumer<FieldTable> fields;
    private final @Nullable Conversion conversion;

    /** Threads may race to create the codec, which is immutable. */
    private @Nullable RecordCodec codec;

    /** Shared by all absent fields of this type. Threads may race to create it. */
    private volatile @Nullable Object defaultValue;

    /** Converts between the record that the table describes and the type that callers use. */
    private record Conversion(Class<?> type, Function<Object, Object> toRecord, Function<Object, Object> fromRecord) {}

    private MessageType(
            ProtoFile file,
            String name,
            Class<?> recordType,
            Consumer<FieldTable> fields,
            @Nullable Conversion conversion) {
        this.file = file;
        this.name = name;
        this.recordType = recordType;
        this.fields = fields;
        this.conversion = conversion;
    }

    static <T extends Record> MessageType<T> of(
            ProtoFile file, String name, Class<T> type, Consumer<FieldTable> fields) {
        return new MessageType<>(file, name, type, fields, null);
    }

    /**
     * Returns the same message type, held in a class other than its record.
     *
     * @param fromRecord may throw {@link BadMessageException}
     */
    @SuppressWarnings("unchecked") // The codec passes only values of these types.
    public <U> MessageType<U> convert(Class<? super U> type, Function<U, T> toRecord, Function<T, U> fromRecord) {
        if (conversion != null) {
            throw new IllegalStateException(name + " already has a conversion");
        }
        Conversion added =
                new Conversion(type, (Function<Object, Object>) toRecord, (Function<Object, Object>) fromRecord);
        return new MessageType<>(file, name, recordType, fields, added);
    }

    public ProtoFile file() {
        return file;
    }

    public String name() {
        return name;
    }

    public List<Field> fields() {
        return codec().fields();
    }

    public byte[] encode(T message) {
        MessageWriter out = new MessageWriter();
        writeFields(out, message);
        return out.toByteArray();
    }

    /** Encodes a message with its gRPC prefix. */
    public byte[] frame(T message) {
        return frameAll(List.of(message));
    }

    /** Encodes messages one after another, each with its gRPC prefix. */
    public byte[] frameAll(List<T> messages) {
        MessageWriter out = new MessageWriter();
        for (T message : messages) {
            out.framed(message, this::writeFields);
        }
        return out.toByteArray();
    }

    /**
     * Decodes a message without a gRPC prefix.
     *
     * @throws BadMessageException if the message is malformed
     */
    @SuppressWarnings("unchecked") // The record or its conversion is a T.
    public T decode(byte[] message) {
        RecordCodec.Partial partial = codec().newPartial();
        codec().read(MeteredReader.of(message), partial);
        return (T) finish(partial);
    }

    void forEachField(Object message, BiConsumer<Field, Object> action) {
        codec().forEach(conversion == null ? message : conversion.toRecord().apply(message), action);
    }

    private RecordCodec codec() {
        RecordCodec known = codec;
        if (known == null) {
            FieldTable table = new FieldTable();
            fields.accept(table);
            known = new RecordCodec(recordType, table);
            codec = known;
        }
        return known;
    }

    private void writeFields(MessageWriter out, Object message) {
        codec().write(out, conversion == null ? message : conversion.toRecord().apply(message));
    }

    @Override
    public int descriptorType() {
        return DESCRIPTOR_TYPE;
    }

    @Override
    Class<?> javaType() {
        return conversion == null ? recordType : conversion.type();
    }

    @Override
    int wireType() {
        return WireType.LENGTH;
    }

    @Override
    Object defaultValue() {
        Object known = defaultValue;
        if (known == null) {
            known = finish(codec().newPartial());
            defaultValue = known;
        }
        return known;
    }

    @Override
    boolean isOmitted(Object value) {
        return false;
    }

    @Override
    void write(MessageWriter out, int number, Object value) {
        int start = out.beginMessage(number);
        writeFields(out, value);
        out.endMessage(start);
    }

    @Override
    Object read(MessageReader in, @Nullable Object earlier) {
        RecordCodec.Partial partial = earlier == null ? codec().newPartial() : (RecordCodec.Partial) earlier;
        codec().read(in.message(), partial);
        return partial;
    }

    @Override
    Object finish(Object read) {
        Object record = codec().finish((RecordCodec.Partial) read);
        return conversion == null ? record : conversion.fromRecord().apply(record);
    }
}
