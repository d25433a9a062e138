package dev.praetor.state.snapshot.archive;

import java.io.IOException;

/** Thrown for an invalid snapshot archive, with Consul's message. */
public final class ArchiveException extends IOException {

    private static final long serialVersionUID = 1;

    private final String streamError;

    public ArchiveException(String message) {
        this(message, "");
    }

    private ArchiveException(String message, String streamError) {
        super(message);
        this.streamError = streamError;
    }

    /** Creates an exception for truncated or corrupt compressed data. */
    static ArchiveException ofStream(String message) {
        return new ArchiveException(message, message);
    }

    /** Returns a copy with a context prefix. */
    ArchiveException withPrefix(String prefix) {
        return new ArchiveException(prefix + text(), streamError);
    }

    /** Returns the decompression error, which Consul's commands print a second time, or an empty string. */
    public String streamError() {
        return streamError;
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
