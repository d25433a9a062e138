package dev.praetor.agent.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * File fingerprints for change detection: modification time, size and identity. Follows symbolic links, because
 * Kubernetes updates mounted files by swapping links. A directory is represented by its files. Immutable.
 */
public record FileFingerprints(Map<Path, String> fingerprints) {

    /** Fingerprints files and directories, including missing ones. */
    public static FileFingerprints of(List<Path> paths) {
        Map<Path, String> fingerprints = new TreeMap<>();
        for (Path path : paths) {
            if (!Files.isDirectory(path)) {
                fingerprints.put(path, fingerprint(path));
                continue;
            }
            try (Stream<Path> files = Files.list(path)) {
                files.forEach(file -> fingerprints.put(file, fingerprint(file)));
            } catch (IOException e) {
                fingerprints.put(path, "unreadable");
            }
        }
        return new FileFingerprints(fingerprints);
    }

    private static String fingerprint(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.isDirectory()
                    ? "directory"
                    : attributes.lastModifiedTime() + " " + attributes.size() + " " + attributes.fileKey();
        } catch (IOException e) {
            return "absent";
        }
    }
}
