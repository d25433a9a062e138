package dev.praetor.agent.watch;

/** A watch is invalid. The message matches Consul's. */
public final class WatchException extends Exception {

    private static final long serialVersionUID = 1;

    public WatchException(String message) {
        super(message, null, false, false);
    }
}
