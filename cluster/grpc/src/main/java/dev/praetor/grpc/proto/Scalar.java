package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.protobuf.WireType;
import org.jspecify.annotations.Nullable;

/** The scalar types in use. Unsigned integers are held in a {@code long}. */
public final class Scalar extends ValueType {

    public static final Scalar DOUBLE = new Scalar(Kind.DOUBLE, 1, double.class, 0.0);
    public static final Scalar INT64 = new Scalar(Kind.LONG, 3, long.class, 0L);
    public static final Scalar UINT64 = new Scalar(Kind.LONG, 4, long.class, 0L);
    public static final Scalar INT32 = new Scalar(Kind.INT, 5, int.class, 0);
    public static final Scalar BOOL = new Scalar(Kind.BOOL, 8, boolean.class, false);
    public static final Scalar STRING = new Scalar(Kind.STRING, 9, String.class, "");
    public static final Scalar BYTES = new Scalar(Kind.BYTES, 12, byte[].class, new byte[0]);
    public static final Scalar UINT32 = new Scalar(Kind.LONG, 13, long.class, 0L);

    private enum Kind {
        STRING,
        BYTES,
        BOOL,
        INT,
        LONG,
        DOUBLE
    }

    private final Kind kind;
    private final int descriptorType;
    private final Class<?> javaType;
    private final Object defaultValue;

    private Scalar(Kind kind, int descriptorType, Class<?> javaType, Object defaultValue) {
        this.kind = kind;
        this.descriptorType = descriptorType;
        this.javaType = javaType;
        this.defaultValue = defaultValue;
    }

    @Override
    public int descriptorType() {
        return descriptorType;
    }

    @Override
    Class<?> javaType() {
        return javaType;
    }

    @Override
    int wireType() {
        return switch (kind) {
            case STRING, BYTES -> WireType.LENGTH;
            case BOOL, INT, LONG -> WireType.VARINT;
            case DOUBLE -> WireType.FIXED64;
        };
    }

    @Override
    Object defaultValue() {
        return defaultValue;
    }

    @Override
    boolean isOmitted(Object value) {
        return switch (kind) {
            case STRING -> ((String) value).isEmpty();
            case BYTES -> ((byte[]) value).length == 0;
            case BOOL -> !(boolean) value;
            case INT -> (int) value == 0;
            case LONG -> (long) value == 0;
            case DOUBLE -> defaultValue.equals(value);
        };
    }

    @Override
    void write(MessageWriter out, int number, Object value) {
        switch (kind) {
            case STRING -> out.oneOf(number, (String) value);
            case BYTES -> out.oneOf(number, (byte[]) value);
            case BOOL -> out.oneOf(number, (boolean) value ? 1 : 0);
            case INT -> out.oneOf(number, (int) value);
            case LONG -> out.oneOf(number, (long) value);
            case DOUBLE -> out.oneOf(number, (double) value);
        }
    }

    @Override
    Object read(MessageReader in, @Nullable Object earlier) {
        return switch (kind) {
            case STRING -> in.string();
            case BYTES -> in.bytes();
            case BOOL -> in.bool();
            case INT -> (int) in.number();
            case LONG -> in.number();
            case DOUBLE -> in.float64();
        };
    }
}
