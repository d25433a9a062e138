package dev.praetor.state.snapshot.archive;

import java.io.IOException;

/** Thrown for an invalid snapshot archive. */
public final class ArchiveException extends IOException {

    private static final long serialVersionUID = 1;

    public ArchiveException(String message) {
        super(message);
    }

    /** Returns a copy with a context prefix. */
    ArchiveException withPrefix(String prefix) {
        return new ArchiveException(prefix + text());
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
