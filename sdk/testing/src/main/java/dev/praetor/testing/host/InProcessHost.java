package dev.praetor.testing.host;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the servers in this JVM, in a separate class loader, so that the application can use different versions of
 * Netty, the logging library or any other dependency.
 */
final class InProcessHost implements Host {

    private static final String REQUESTS = "dev.praetor.embedded.Requests";

    /** Disables Netty's native code, which would trigger a JVM warning. */
    static final String NO_NATIVE_CODE = "io.netty.transport.noNative";

    /** Shared by all tests in the JVM, because class loading dominates startup time. */
    private static final class Loaded {

        static final ClassLoader LOADER = load();

        private static ClassLoader load() {
            // The application's own Netty may read the same property, so set it only while ours initializes.
            String before = System.setProperty(NO_NATIVE_CODE, "true");
            try {
                ClassLoader loader = new ServerClassLoader(ServerJar.file());
                Class.forName("io.netty.channel.epoll.Epoll", true, loader);
                return loader;
            } catch (IOException | ClassNotFoundException e) {
                throw new IllegalStateException("cannot load the server classes", e);
            } finally {
                if (before == null) {
                    System.clearProperty(NO_NATIVE_CODE);
                } else {
                    System.setProperty(NO_NATIVE_CODE, before);
                }
            }
        }
    }

    private final Function<List<String>, String> requests;
    private boolean closed;

    InProcessHost() {
        requests = withServerClassLoader(InProcessHost::requests);
    }

    @SuppressWarnings("unchecked")
    private static Function<List<String>, String> requests() {
        try {
            return (Function<List<String>, String>) Class.forName(REQUESTS, true, Loaded.LOADER)
                    .asSubclass(Function.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the server classes", e);
        }
    }

    /** Libraries discover their components through the context class loader, which new threads inherit. */
    private static <T> T withServerClassLoader(Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(Loaded.LOADER);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public synchronized String call(String... words) {
        return withServerClassLoader(() -> requests.apply(List.of(words)));
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            call("close");
        }
    }
}
