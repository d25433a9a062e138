package dev.praetor.rpc.call;

/** The next message on a stream cannot be read, so the stream is unusable. */
public final class UndecodableException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean overLimit;

    UndecodableException(String message) {
        this(message, false);
    }

    private UndecodableException(String message, boolean overLimit) {
        super(message, null, false, false);
        this.overLimit = overLimit;
    }

    /** The message may be well-formed, but it needs more memory than allowed. */
    static UndecodableException overLimit(String message) {
        return new UndecodableException(message, true);
    }

    boolean isOverLimit() {
        return overLimit;
    }
}
