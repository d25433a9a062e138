package dev.praetor.cli.command.kv;

import java.util.concurrent.locks.LockSupport;

/**
 * Says what a sync leaves behind if a signal ends it, for example because its CI job is canceled. The command announces
 * each step before it takes it. After a signal, that call never returns, so the message stays true. Thread-safe.
 */
final class SignalNotice implements AutoCloseable {

    private final SyncOutput output;
    private final Thread hook = Thread.ofPlatform().name("sync-interrupted").unstarted(this::onSignal);
    private volatile Runnable cleanup = () -> {};
    private volatile String message = "the command was interrupted, and nothing was written";
    private volatile boolean signaled;

    SignalNotice(SyncOutput output) {
        this.output = output;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Sets the message for a signal from now on. */
    void announce(String next) {
        // The hook sets its flag first and then reads the message, so one of the two threads sees the other.
        message = next;
        awaitExitIfSignaled();
    }

    /** Announces a write, whose outcome is unknown until its response arrives. */
    void announceWrite() {
        announce("the write was interrupted. " + SyncWriter.UNKNOWN_OUTCOME);
    }

    String message() {
        return message;
    }

    /** @param action must end within seconds */
    void beforeExit(Runnable action) {
        cleanup = action;
    }

    private void onSignal() {
        signaled = true;
        output.abort(message);
        cleanup.run();
    }

    private void awaitExitIfSignaled() {
        while (signaled) {
            LockSupport.park();
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // Returning would halt the process before the hook has finished.
            signaled = true;
            awaitExitIfSignaled();
        }
    }
}
