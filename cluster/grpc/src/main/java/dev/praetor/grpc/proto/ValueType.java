package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import org.jspecify.annotations.Nullable;

/** The type of a field's values: a {@link Scalar}, an {@link EnumType} or a {@link MessageType}. Immutable. */
public abstract sealed class ValueType permits Scalar, EnumType, MessageType {

    /** Returns the number of this kind of type in {@code google.protobuf.FieldDescriptorProto.Type}. */
    public abstract int descriptorType();

    /** Returns the class of decoded values, which is primitive for numbers and booleans. */
    abstract Class<?> javaType();

    abstract int wireType();

    /** Returns the value of a field that is absent. */
    abstract Object defaultValue();

    /** Returns whether proto3 omits this value from a field without explicit presence. */
    abstract boolean isOmitted(Object value);

    /** Writes a field, even if its value is the default. */
    abstract void write(MessageWriter out, int number, Object value);

    /**
     * Reads the current field and returns the argument for {@link #finish}.
     *
     * @param earlier the result for an earlier occurrence of the field, with which a message is merged
     */
    abstract Object read(MessageReader in, @Nullable Object earlier);

    /** Returns the value of a field after its last occurrence. */
    Object finish(Object read) {
        return read;
    }
}
