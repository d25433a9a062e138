package dev.praetor.rpc.call;

import dev.praetor.base.memory.MemoryLimitException;
import org.jspecify.annotations.Nullable;

/** The next message on a stream cannot be read, so the stream is unusable. */
public final class UndecodableException extends Exception {

    private static final long serialVersionUID = 1;

    private final boolean overLimit;
    private final boolean temporary;

    UndecodableException(String message) {
        this(message, false, false, null);
    }

    private UndecodableException(String message, boolean overLimit, boolean temporary, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.overLimit = overLimit;
        this.temporary = temporary;
    }

    /** The message may be well-formed, but it needs more memory than allowed. */
    static UndecodableException overLimit(String message) {
        return new UndecodableException(message, true, false, null);
    }

    /** The message needs memory that is in use for something else, so it may fit later. */
    static UndecodableException exhausted(String message) {
        return new UndecodableException(message, true, true, null);
    }

    /** The heap has no room for the message. */
    static UndecodableException heapFull(MemoryLimitException cause) {
        return new UndecodableException(String.valueOf(cause.getMessage()), true, false, cause);
    }

    public boolean isTemporary() {
        return temporary;
    }

    public boolean isOverLimit() {
        return overLimit;
    }
}
