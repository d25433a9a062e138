package dev.praetor.agent.start;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGHUP for the life of the agent's process. Thread-safe.
 *
 * <p>The launcher ignores the signal until {@link #install}. Such a signal needs no reload, because the files have not
 * been read yet. A later one may follow an edit that the start has missed, so it causes a reload once the agent runs.
 * Child processes would inherit an ignored signal, but get the default action for a handled one.
 */
public final class Hangups {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    @GuardedBy("this")
    private @Nullable Runnable reload;

    @GuardedBy("this")
    private boolean pending;

    /** Installs the handler. Call before reading the configuration or starting a child process. */
    public void install() {
        if (InheritedSignals.isIgnored(InheritedSignals.HANGUP)) {
            InheritedSignals.allowHandler(InheritedSignals.HANGUP);
        }
        ProcessSignal.handle("HUP", this::onHangup);
    }

    /** Reloads on a new thread for each signal from now on, and once for all signals that were deferred. */
    public synchronized void deliverTo(Runnable action) {
        reload = action;
        if (pending) {
            onHangup();
        }
    }

    /** Defers signals until the next {@link #deliverTo}. */
    public synchronized void defer() {
        reload = null;
    }

    private synchronized void onHangup() {
        pending = reload == null;
        if (reload != null) {
            LOG.atInfo().addKeyValue("signal", "hangup").log("Caught");
            Thread.ofPlatform().name("reload").daemon().start(reload);
        }
    }
}
