package dev.praetor.grpc.proto;

import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.MessageWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a record as its {@link FieldTable} declares. It reads the components through var handles, because
 * the JVM would generate a class for each field if they were lambdas or method handles. Thread-safe.
 */
final class RecordCodec {

    /**
     * A field bound to its component.
     *
     * @param component the position in the record, or -1 for a field without a component
     */
    private record Binding(
            Field field,
            int component,
            @Nullable VarHandle getter,
            @Nullable Object constant) {}

    private final Binding[] bindings;
    private final int[] numbers;
    private final Constructor<?> constructor;

    /** The constructor arguments for components without a field. */
    private final @Nullable Object[] defaults;

    /**
     * @throws IllegalArgumentException if the table does not match the record
     */
    RecordCodec(Class<?> type, FieldTable table) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        defaults = new Object[components.length];
        for (int index = 0; index < components.length; index++) {
            types[index] = components[index].getType();
            defaults[index] = zeroOf(types[index]);
        }
        List<FieldTable.Row> rows = table.rows();
        bindings = new Binding[rows.size()];
        numbers = new int[rows.size()];
        try {
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            for (int index = 0; index < bindings.length; index++) {
                bindings[index] = bind(type, components, rows.get(index));
                numbers[index] = rows.get(index).field().number();
                if (numbers[index] <= (index == 0 ? 0 : numbers[index - 1])) {
                    throw new IllegalArgumentException("field " + numbers[index] + " of " + type + " is out of order");
                }
            }
        } catch (ReflectiveOperationException cause) {
            throw new IllegalArgumentException("cannot access " + type, cause);
        }
    }

    private static @Nullable Object zeroOf(Class<?> type) {
        if (type.isPrimitive()) {
            return Array.get(Array.newInstance(type, 1), 0);
        }
        return type == String.class ? "" : null;
    }

    private static Binding bind(Class<?> type, RecordComponent[] components, FieldTable.Row row)
            throws ReflectiveOperationException {
        Field field = row.field();
        if (row.component() == null) {
            return new Binding(field, -1, null, row.constant());
        }
        Class<?> held = field.nullable()
                ? MethodType.methodType(field.javaType()).wrap().returnType()
                : field.javaType();
        int index = indexOf(type, components, row.component(), held);
        VarHandle getter = MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                .findVarHandle(type, components[index].getName(), held);
        return new Binding(field, index, getter, null);
    }

    private static int indexOf(Class<?> type, RecordComponent[] components, String name, Class<?> held) {
        for (int index = 0; index < components.length; index++) {
            if (components[index].getName().equalsIgnoreCase(name) && components[index].getType() == held) {
                return index;
            }
        }
        throw new IllegalArgumentException(type + " has no component " + name + " of type " + held.getSimpleName());
    }

    List<Field> fields() {
        return Arrays.stream(bindings).map(Binding::field).toList();
    }

    void write(MessageWriter out, Object record) {
        for (Binding binding : bindings) {
            VarHandle getter = binding.getter();
            Object value = getter == null ? binding.constant() : get(getter, record);
            if (value != null) {
                binding.field().write(out, value);
            }
        }
    }

    /** Passes on the value of each field that has a component and is not {@code null}. */
    void forEach(Object record, BiConsumer<Field, Object> action) {
        for (Binding binding : bindings) {
            VarHandle getter = binding.getter();
            Object value = getter == null ? null : get(getter, record);
            if (value != null) {
                action.accept(binding.field(), value);
            }
        }
    }

    /** Each cast selects a call that matches the component's type, so the JVM needs no adapter. */
    private static @Nullable Object get(VarHandle getter, Object record) {
        Class<?> type = getter.varType();
        if (!type.isPrimitive()) {
            return (Object) getter.get(record);
        }
        if (type == int.class) {
            return (int) getter.get(record);
        }
        if (type == long.class) {
            return (long) getter.get(record);
        }
        return type == boolean.class ? (Object) (boolean) getter.get(record) : (Object) (double) getter.get(record);
    }

    /** The fields of a message that is being decoded. Further occurrences of the message are merged into it. */
    static final class Partial {

        /** The results of {@link Field#read}, by position in the table. */
        private final @Nullable Object[] values;

        private Partial(int fields) {
            values = new Object[fields];
        }
    }

    Partial newPartial() {
        return new Partial(bindings.length);
    }

    /** Reads a message. As protobuf specifies, unknown fields and fields of another wire type are skipped. */
    void read(MessageReader in, Partial partial) {
        in.chargeRecord(defaults.length);
        for (int number = in.next(); number != 0; number = in.next()) {
            int index = Arrays.binarySearch(numbers, number);
            if (index < 0
                    || bindings[index].component() < 0
                    || in.wireType() != bindings[index].field().wireType()) {
                continue;
            }
            Field field = bindings[index].field();
            Object value = field.read(in, partial.values[index]);
            if (!field.oneof().isEmpty()) {
                clearOneof(field.oneof(), partial);
            }
            partial.values[index] = value;
        }
    }

    private void clearOneof(String oneof, Partial partial) {
        for (int index = 0; index < bindings.length; index++) {
            if (bindings[index].field().oneof().equals(oneof)) {
                partial.values[index] = null;
            }
        }
    }

    /** Creates the record. */
    Object finish(Partial partial) {
        @Nullable Object[] arguments = defaults.clone();
        for (int index = 0; index < bindings.length; index++) {
            Binding binding = bindings[index];
            if (binding.component() >= 0) {
                arguments[binding.component()] = binding.field().finish(partial.values[index]);
            }
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("cannot create " + constructor.getDeclaringClass(), e);
        }
    }
}
