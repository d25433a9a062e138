package dev.praetor.rpc.call;

/** The next message on a stream cannot be read, so the stream is unusable. */
public final class UndecodableException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean overLimit;
    private final boolean temporary;

    UndecodableException(String message) {
        this(message, false, false);
    }

    private UndecodableException(String message, boolean overLimit, boolean temporary) {
        super(message, null, false, false);
        this.overLimit = overLimit;
        this.temporary = temporary;
    }

    /** The message may be well-formed, but it needs more memory than allowed. */
    static UndecodableException overLimit(String message) {
        return new UndecodableException(message, true, false);
    }

    /** The message needs memory that is in use for something else, so it may fit later. */
    static UndecodableException exhausted(String message) {
        return new UndecodableException(message, true, true);
    }

    boolean isTemporary() {
        return temporary;
    }

    boolean isOverLimit() {
        return overLimit;
    }
}
