package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restricts files to their owner, with mode 0700 for directories and 0600 for files. Modes are left alone on file
 * systems without POSIX permissions.
 */
public final class PrivateFiles {

    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

    private PrivateFiles() {}

    /** Creates a directory and any missing parents, or restricts an existing directory. */
    public static void createDirectory(Path directory) throws IOException {
        DurableFile.createDirectories(directory);
        restrict(directory, DIRECTORY);
    }

    /** Restricts one file. */
    public static void restrictFile(Path file) throws IOException {
        restrict(file, FILE);
    }

    /**
     * Restricts the contents of a directory from {@link #createDirectory}, whose own mode already keeps others out. So
     * this skips files that are inaccessible, as those of a repair may be.
     */
    public static void restrictTree(Path path) {
        boolean isDirectory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
        try {
            restrict(path, Files.isDirectory(path) ? DIRECTORY : FILE);
            try (Stream<Path> children = isDirectory ? Files.list(path) : Stream.empty()) {
                children.forEach(PrivateFiles::restrictTree);
            }
        } catch (IOException | UncheckedIOException inaccessible) {
            // The code that needs the file reports the error.
        }
    }

    private static void restrict(Path path, Set<PosixFilePermission> permissions) throws IOException {
        try {
            Files.setPosixFilePermissions(path, permissions);
        } catch (NoSuchFileException | UnsupportedOperationException vanishedOrNoModes) {
            // The file is gone, or the file system has no permissions.
        }
    }
}
