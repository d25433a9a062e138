package dev.praetor.protocol.snapshot;

import dev.praetor.base.file.DurableFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Stores snapshots in a directory, which is created if needed. Snapshots hold secrets, so only the owner can read them.
 */
public record LocalDestination(Path directory) implements Destination {

    private static final String PARTIAL_PREFIX = ".praetor-snapshot-";
    private static final String PARTIAL_SUFFIX = ".partial";
    private static final int BUFFER_BYTES = 64 << 10;

    @Override
    public String name() {
        return directory.toString();
    }

    @Override
    public void store(String fileName, SavedSnapshot.Archive archive) throws IOException {
        DurableFile.createDirectories(directory);
        String prefix = PARTIAL_PREFIX + Destination.ownerOf(fileName) + "-";
        deletePartialFiles(prefix);
        Path partial = directory.resolve(prefix + UUID.randomUUID() + PARTIAL_SUFFIX);
        try (DurableFile file = DurableFile.open(directory.resolve(fileName), partial)) {
            OutputStream out = new BufferedOutputStream(file.stream(), BUFFER_BYTES);
            archive.writeTo(out);
            out.flush();
            file.commit();
        }
    }

    /** Deletes the files of saves that were killed. Another cluster's may still be running. */
    private void deletePartialFiles(String prefix) throws IOException {
        for (String name : list()) {
            if (name.startsWith(prefix) && name.endsWith(PARTIAL_SUFFIX)) {
                delete(name);
            }
        }
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> String.valueOf(file.getFileName()))
                    .toList();
        }
    }

    @Override
    public void delete(String fileName) throws IOException {
        Files.deleteIfExists(directory.resolve(fileName));
    }
}
