package dev.praetor.agent.local;

import dev.praetor.base.Digests;
import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Writes owner-only files atomically: after a process or machine crash, a file has either its old or its new content.
 */
public final class PrivateFiles {

    private PrivateFiles() {}

    /** Returns a safe file name for a user-supplied ID. */
    static String nameOf(String id) {
        MessageDigest digest = Digests.sha256();
        return HexFormat.of().formatHex(digest.digest(id.getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether a file was left behind by a crash in the middle of a write. */
    static boolean isTemporary(Path file) {
        return file.toString().endsWith(DurableFile.TEMPORARY_SUFFIX);
    }

    /** Durably replaces a file's content, creating its directory if needed. */
    public static void write(Path file, byte[] content) throws IOException {
        Path directory = file.getParent();
        if (directory == null) {
            throw new IOException("path has no parent directory: " + file);
        }
        DurableFile.createDirectories(directory);
        DurableFile.replace(file, content);
    }
}
