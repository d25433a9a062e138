package dev.praetor.state.snapshot.archive;

import java.io.IOException;

/** Thrown for an invalid snapshot archive, with Consul's message. */
public final class ArchiveException extends IOException {

    private static final long serialVersionUID = 1;

    private final String stream;

    public ArchiveException(String message) {
        this(message, "");
    }

    private ArchiveException(String message, String stream) {
        super(message);
        this.stream = stream;
    }

    /** Creates an exception for truncated or corrupt compressed data. */
    static ArchiveException ofStream(String message) {
        return new ArchiveException(message, message);
    }

    /** Returns a copy with a context prefix. */
    ArchiveException within(String prefix) {
        return new ArchiveException(prefix + text(), stream);
    }

    /** Returns the decompression error, which Consul's commands print a second time, or an empty string. */
    public String stream() {
        return stream;
    }

    /** The message, which is never null. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
