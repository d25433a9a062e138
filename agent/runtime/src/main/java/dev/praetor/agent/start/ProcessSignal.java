package dev.praetor.agent.start;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Handles OS signals through {@code sun.misc.Signal}, which has no public replacement. Uses reflection, because a
 * direct reference causes a compiler warning, which fails the build.
 */
public final class ProcessSignal {

    private ProcessSignal() {}

    /**
     * Runs a task on a JVM thread whenever the signal arrives. Does nothing if the signal is unavailable: Windows has
     * only {@code INT} and {@code TERM}, and {@code -Xrs} reserves those too.
     *
     * @param name without the SIG prefix, such as {@code INT}
     */
    public static void handle(String name, Runnable task) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(
                    ProcessSignal.class.getClassLoader(),
                    new Class<?>[] {handler},
                    (self, method, arguments) -> invoke(self, method, arguments, task));
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
        } catch (ReflectiveOperationException e) {
            if (!(e.getCause() instanceof IllegalArgumentException)) {
                throw new IllegalStateException("this JVM does not support signal handlers", e);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a proxy is equal to itself only
    private static @Nullable Object invoke(Object self, Method method, Object[] arguments, Runnable task) {
        return switch (method.getName()) {
            case "handle" -> {
                task.run();
                yield null;
            }
            case "equals" -> self == arguments[0];
            case "hashCode" -> System.identityHashCode(self);
            default -> "signal handler";
        };
    }
}
