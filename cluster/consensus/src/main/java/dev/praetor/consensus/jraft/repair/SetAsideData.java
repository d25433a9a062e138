package dev.praetor.consensus.jraft.repair;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The directories in which repairs have left a member's old files. A running member does not use them. */
public final class SetAsideData {
    static final String PREFIX = "damaged-";

    private SetAsideData() {}

    static List<Path> list(Path directory) {
        return Stream.ofNullable(directory.toFile().list())
                .flatMap(Arrays::stream)
                .filter(name -> name.startsWith(PREFIX))
                .sorted()
                .map(directory::resolve)
                .toList();
    }

    /**
     * Plans to delete all of them.
     *
     * @throws IOException during a repair, when they may hold the only complete copy
     */
    public static List<RepairStep> planDeletion(Path directory) throws IOException {
        // List first, so that a repair that starts after the check keeps its directory.
        List<Path> found = list(directory);
        if (RepairFile.read(directory) != null) {
            throw new IOException("a repair is not complete; wait until the server logs \"repaired the Raft data\"");
        }
        return found.stream()
                .map(aside -> new RepairStep(
                        "Delete " + aside + ". Warning: after a split cluster or a recovery, it may have the only"
                                + " copy of some writes. \"praetor snapshot export\" saves them.",
                        () -> delete(directory, aside)))
                .toList();
    }

    private static void delete(Path directory, Path aside) throws IOException {
        try (DirectoryStream<Path> parent = Files.newDirectoryStream(directory)) {
            if (!(parent instanceof SecureDirectoryStream<Path> secure)) {
                throw new IOException("this system cannot delete " + aside + " without following links");
            }
            deleteTree(secure, aside);
        } catch (DirectoryIteratorException unreadable) {
            throw new IOException("cannot list " + aside + ": " + unreadable.getMessage(), unreadable);
        }
    }

    /** Follows no link, because root may be deleting a tree that the service's user can change. */
    private static void deleteTree(SecureDirectoryStream<Path> parent, Path path) throws IOException {
        Path name = Objects.requireNonNull(path.getFileName());
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            parent.deleteFile(name);
            return;
        }
        try (SecureDirectoryStream<Path> children = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : children) {
                deleteTree(children, child);
            }
        }
        parent.deleteDirectory(name);
    }
}
