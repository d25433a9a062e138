package dev.praetor.base.memory;

/** A request was rejected because it needs too much memory. The message names the limit and is meant for the caller. */
public final class MemoryLimitException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean temporary;

    private MemoryLimitException(String message, boolean temporary) {
        super(message, null, false, false);
        this.temporary = temporary;
    }

    /** The request exceeds a limit by itself, so a retry fails too. */
    public static MemoryLimitException tooLarge(String message) {
        return new MemoryLimitException(message, false);
    }

    /** The memory is in use for something else, so a retry may succeed. */
    public static MemoryLimitException exhausted(String message) {
        return new MemoryLimitException(message, true);
    }

    /** Whether a retry may succeed. */
    public boolean isTemporary() {
        return temporary;
    }
}
