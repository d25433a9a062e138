package dev.praetor.consensus.jraft.repair;

import dev.praetor.base.file.DurableFile;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.jraft.storage.DirectoryLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** The Raft files of a stopped member, or files that a repair has set aside. No server can start on them until they are closed. */
public final class StoppedMember implements AutoCloseable {
    final Path directory;

    private final DirectoryLock lock;

    /**
     * @param directory the absolute path of the Raft files
     * @throws IOException if a server is using them
     */
    public StoppedMember(Path directory) throws IOException {
        this.directory = directory;
        lock = DirectoryLock.forCommand(directory);
    }

    /** @param repairing whether inaccessible files count as damaged, instead of failing the audit */
    StorageAudit audit(boolean repairing) throws IOException {
        try {
            return new StorageAudit(directory, nodeId(), repairing, (message, cause) -> {
                throw new IllegalStateException(message, cause);
            });
        } catch (ConsensusStartException inaccessible) {
            throw new IOException(inaccessible.getMessage(), inaccessible);
        }
    }

    /** Returns an empty string if the ID is unknown. Every voter then counts as another server, which is the safe assumption. */
    private String nodeId() {
        try {
            return Files.readString(directory.resolveSibling("node-id")).strip();
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Replaces a file with one that belongs to the directory's owner, even if root runs the command. */
    void write(String name, String text) throws IOException {
        Path temporary = directory.resolve(name + DurableFile.TEMPORARY_SUFFIX);
        Files.deleteIfExists(temporary);
        try (DurableFile next = DurableFile.open(directory.resolve(name), temporary)) {
            next.stream().write(text.getBytes(StandardCharsets.UTF_8));
            if (!Files.getOwner(temporary).equals(Files.getOwner(directory))) {
                for (String id : List.of("unix:gid", "unix:uid")) {
                    Files.setAttribute(temporary, id, Files.getAttribute(directory, id), LinkOption.NOFOLLOW_LINKS);
                }
            }
            next.commit();
        }
    }

    @Override
    public void close() {
        lock.close();
    }
}
