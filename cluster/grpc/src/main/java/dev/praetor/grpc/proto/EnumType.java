package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.protobuf.WireType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An enum whose values are numbered from 0. Values are held in an {@code int}, because peers may send unknown ones. */
public final class EnumType extends ValueType {

    private static final int DESCRIPTOR_TYPE = 14;

    private final ProtoFile file;
    private final String name;
    private final List<String> values;

    EnumType(ProtoFile file, String name, List<String> values) {
        this.file = file;
        this.name = name;
        this.values = values;
    }

    public ProtoFile file() {
        return file;
    }

    public String name() {
        return name;
    }

    /** Returns the names of the values, in order. */
    public List<String> values() {
        return values;
    }

    public boolean isKnown(int value) {
        return value >= 0 && value < values.size();
    }

    /** Returns a value's name, or its number if it is unknown. */
    public String nameOf(int value) {
        return isKnown(value) ? values.get(value) : Integer.toString(value);
    }

    @Override
    public int descriptorType() {
        return DESCRIPTOR_TYPE;
    }

    @Override
    Class<?> javaType() {
        return int.class;
    }

    @Override
    int wireType() {
        return WireType.VARINT;
    }

    @Override
    Object defaultValue() {
        return 0;
    }

    @Override
    boolean isOmitted(Object value) {
        return Scalar.INT32.isOmitted(value);
    }

    @Override
    void write(MessageWriter out, int number, Object value) {
        Scalar.INT32.write(out, number, value);
    }

    @Override
    Object read(MessageReader in, @Nullable Object earlier) {
        return Scalar.INT32.read(in, earlier);
    }
}
