package dev.praetor.state.snapshot.format;

import java.io.IOException;

/** Thrown if a snapshot's state is corrupt or contains unknown records. */
public final class StateException extends IOException {

    private static final long serialVersionUID = 1;

    public StateException(String message) {
        super(message);
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
