package dev.praetor.state.snapshot.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;

/** A stream whose first bytes show whether it is an encrypted snapshot. Not thread-safe. */
public final class ArchiveInput extends PushbackInputStream {

    private static final int START_BYTES = 64;

    public ArchiveInput(InputStream in) {
        super(in, START_BYTES);
    }

    /** Recognizes the age format, binary or armored. Blocks, but consumes nothing. */
    public boolean isEncrypted() throws IOException {
        String start = peek().stripLeading();
        return start.startsWith("age-encryption.org/") || start.startsWith("-----BEGIN AGE ENCRYPTED FILE-----");
    }

    /** Blocks, but consumes nothing. */
    public boolean isEmpty() throws IOException {
        return peek().isEmpty();
    }

    private String peek() throws IOException {
        byte[] start = readNBytes(START_BYTES);
        unread(start);
        return new String(start, StandardCharsets.ISO_8859_1);
    }
}
