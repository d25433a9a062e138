package dev.praetor.base;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Postpones changes to the JDK's security properties until the process first resolves a name or uses a certificate or TLS.
 * Thread-safe.
 *
 * <p>The first such change makes the JDK open every jar in search of a logger, which is a third of a short command's CPU
 * time. Most commands never need the changes. A process in which a library may resolve names or use TLS on its own must
 * call {@link #complete} when it starts.
 */
public final class DeferredSetup {

    private static final AtomicReference<@Nullable Runnable> PENDING = new AtomicReference<>();

    private DeferredSetup() {}

    /** Only the binary's entry point calls this. */
    public static void defer(Runnable setup) {
        PENDING.set(setup);
    }

    /** Runs the setup if it is still pending. A concurrent caller waits for it. */
    public static synchronized void complete() {
        Runnable setup = PENDING.getAndSet(null);
        if (setup != null) {
            setup.run();
        }
    }
}
