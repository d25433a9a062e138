package dev.praetor.envoy.resource;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.type.EncodingException;
import org.jspecify.annotations.Nullable;

/** A value has not arrived yet or could not be computed. The message is written for operators. */
public final class UnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private enum Reason {
        WAITING,
        FAILED,
        OVERSIZED
    }

    private final Reason reason;

    private UnavailableException(String message, Reason reason, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.reason = reason;
    }

    public static UnavailableException waitingFor(Key<?> input) {
        return waiting("waiting for the " + input.describe());
    }

    public static UnavailableException waiting(String message) {
        return new UnavailableException(message, Reason.WAITING, null);
    }

    public static UnavailableException failed(String message) {
        return new UnavailableException(message, Reason.FAILED, null);
    }

    public static UnavailableException oversized(String message) {
        return new UnavailableException(message, Reason.OVERSIZED, null);
    }

    /** Converts an exception from {@link Derived#compute}. The result has a cause only if the exception is a bug. */
    public static UnavailableException of(RuntimeException e) {
        return switch (e) {
            case UnavailableException unavailable -> unavailable;
            case EncodingException invalid -> failed(String.valueOf(invalid.getMessage()));
            case MemoryLimitException exceeded -> oversized(String.valueOf(exceeded.getMessage()));
            default -> new UnavailableException("internal error: " + e, Reason.FAILED, e);
        };
    }

    /** Returns whether an input is still loading, as opposed to having failed. */
    public boolean waiting() {
        return reason == Reason.WAITING;
    }

    /** Returns whether a memory limit stopped the computation. */
    public boolean isOversized() {
        return reason == Reason.OVERSIZED;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
