package dev.praetor.consensus.jraft.storage;

import dev.praetor.base.file.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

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

    /** Restricts a directory recursively, ignoring files that are deleted concurrently. */
    public static void restrictTree(Path directory) {
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes)
                        throws IOException {
                    restrict(visited, DIRECTORY);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    restrict(file, FILE);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
                    if (cause instanceof NoSuchFileException) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw cause;
                }
            });
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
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
