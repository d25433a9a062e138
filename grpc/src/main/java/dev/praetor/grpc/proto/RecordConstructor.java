package dev.praetor.grpc.proto;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.Nullable;

/**
 * Calls a record's canonical constructor. The launcher makes reflection use native calls, which need no setup but are
 * slow. A constructor that is called often therefore switches to a method handle. Thread-safe.
 */
final class RecordConstructor {

    /** This many native calls cost about as much as generating and compiling a method handle. */
    static final int CALLS_BEFORE_HANDLE = 20_000;

    private final Constructor<?> constructor;

    /** A lost update only delays the switch. */
    private int calls;

    private volatile @Nullable MethodHandle handle;

    RecordConstructor(Class<?> type, Class<?>[] componentTypes) throws NoSuchMethodException {
        constructor = type.getDeclaredConstructor(componentTypes);
        constructor.setAccessible(true);
    }

    /** @throws IllegalStateException if the constructor throws an exception */
    Object create(@Nullable Object[] arguments) {
        try {
            MethodHandle spreader = handle;
            if (spreader != null) {
                return (Object) spreader.invokeExact(arguments);
            }
            if (++calls >= CALLS_BEFORE_HANDLE) {
                handle = MethodHandles.lookup()
                        .unreflectConstructor(constructor)
                        .asSpreader(Object[].class, arguments.length)
                        .asType(MethodType.methodType(Object.class, Object[].class));
            }
            return constructor.newInstance(arguments);
        } catch (Throwable thrown) {
            Throwable cause = thrown instanceof InvocationTargetException ? thrown.getCause() : thrown;
            if (cause instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("cannot create " + constructor.getDeclaringClass(), cause);
        }
    }
}
