package dev.praetor.base;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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

    @GuardedBy("DeferredSetup.class")
    private static @Nullable Runnable pending;

    private DeferredSetup() {}

    /** Only the binary's entry point calls this. */
    public static synchronized void defer(Runnable setup) {
        pending = setup;
    }

    /** Runs the setup if it is still pending. */
    public static synchronized void complete() {
        Runnable setup = pending;
        pending = null;
        if (setup != null) {
            setup.run();
        }
    }
}
