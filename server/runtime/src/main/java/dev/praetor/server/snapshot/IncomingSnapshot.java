package dev.praetor.server.snapshot;

import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.snapshot.RaftServer;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.state.snapshot.StateCheck;
import dev.praetor.state.snapshot.UnknownData;
import dev.praetor.state.snapshot.archive.ArchiveException;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import dev.praetor.state.snapshot.format.StateException;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded snapshot that is fully on disk, with verified checksums and readable records. Closing it deletes the
 * file. Owned by the restoring thread.
 */
final class IncomingSnapshot implements AutoCloseable {
    /** Matches the files that this class creates, but not a backup that an operator has put beside them. */
    static final String FILES = "restore[0-9]*.snap";

    private static final String RAFT_ERROR = "Raft error when restoring snapshot: ";
    private static final long CURRENT_VERSION = 1;

    private final Path file;
    private final SnapshotMeta meta;

    private IncomingSnapshot(Path file, SnapshotMeta meta) {
        this.file = file;
        this.meta = meta;
    }

    /**
     * Receives and validates a whole snapshot.
     *
     * @param unknown decides on the data that Praetor does not know, and counts it
     * @throws ArchiveException with Consul's message if the snapshot cannot be restored
     * @throws IOException if the source or the disk fails
     */
    static IncomingSnapshot receive(InputStream source, SnapshotSettings settings, UnknownData unknown)
            throws IOException {
        Path file = newFile(settings.directory());
        try {
            StateProblem problem = new StateProblem();
            ArchiveReader.Contents contents;
            try (OutputStream copy = Files.newOutputStream(file);
                    InputStream copied = new TeeInputStream(source, copy, file.toFile(), settings.minFreeBytes())) {
                contents = ArchiveReader.read(copied, state -> problem.check(unknown.filter(state)));
            }
            validate(contents, problem, settings);
            return new IncomingSnapshot(file, contents.meta());
        } catch (IOException | RuntimeException rejected) {
            Files.deleteIfExists(file);
            throw rejected;
        }
    }

    private static Path newFile(@Nullable Path directory) throws IOException {
        // The JDK creates temporary files with owner-only permissions.
        if (directory == null) {
            return Files.createTempFile("praetor-restore", ".snap");
        }
        Files.createDirectories(directory);
        return Files.createTempFile(directory, "restore", ".snap");
    }

    /** Runs the checks in the same order as Consul's Raft. */
    private static void validate(ArchiveReader.Contents contents, StateProblem problem, SnapshotSettings settings)
            throws ArchiveException {
        SnapshotMeta meta = contents.meta();
        if (meta.version() > CURRENT_VERSION || meta.version() < 0) {
            throw new ArchiveException(RAFT_ERROR + "unsupported snapshot version " + meta.version());
        }
        if (meta.version() != CURRENT_VERSION) {
            throw new ArchiveException(
                    RAFT_ERROR + "failed to create snapshot: unsupported snapshot version " + meta.version());
        }
        if (meta.size() != contents.stateSize()) {
            throw new ArchiveException(RAFT_ERROR + "failed to write snapshot, size didn't match ("
                    + contents.stateSize() + " != " + meta.size() + ")");
        }
        if (!problem.message.isEmpty()) {
            throw new ArchiveException(RAFT_ERROR + "failed to restore snapshot: " + problem.message);
        }
        if (contents.stateSize() > settings.maxStateBytes()) {
            throw new ArchiveException(RAFT_ERROR + "the state of " + contents.stateSize()
                    + " bytes exceeds this server's memory limit (" + settings.maxStateBytes() + " bytes)");
        }
    }

    /** Returns whether the snapshot is ahead of a cluster, or was taken when it had none of its current servers. */
    boolean isFromAnotherCluster(Consensus cluster) {
        Set<String> members = cluster.members().stream().map(Member::id).collect(Collectors.toSet());
        List<RaftServer> servers =
                meta.configuration() == null ? null : meta.configuration().servers();
        return Long.compareUnsigned(meta.index(), cluster.snapshot().index()) > 0
                || servers == null
                || servers.stream().map(RaftServer::id).noneMatch(members::contains);
    }

    /** Reads the state again from the file. */
    void read(ArchiveReader.StateConsumer consumer) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            // Any unknown data that is still there was accepted when the snapshot was received.
            ArchiveReader.read(
                    in, state -> consumer.accept(UnknownData.forRestore(true).filter(state)));
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }

    /** Holds an error in the state until the checksums are verified, because checksum errors take precedence. */
    private static final class StateProblem {

        private String message = "";

        void check(InputStream state) throws IOException {
            try {
                StateCheck.check(state);
            } catch (StateException corrupt) {
                message = corrupt.text();
            }
        }
    }

    /** Copies everything it reads to disk, and fails when free space runs low. */
    private static final class TeeInputStream extends FilterInputStream {

        private static final long SPACE_CHECK_BYTES = 16 << 20;

        private final OutputStream copy;
        private final File file;
        private final long minFreeBytes;
        private long sinceSpaceCheck = SPACE_CHECK_BYTES;

        TeeInputStream(InputStream source, OutputStream copy, File file, long minFreeBytes) {
            super(source);
            this.copy = copy;
            this.file = file;
            this.minFreeBytes = minFreeBytes;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = in.read(target, offset, length);
            if (count > 0) {
                sinceSpaceCheck += count;
                if (sinceSpaceCheck >= SPACE_CHECK_BYTES) {
                    sinceSpaceCheck = 0;
                    requireFreeSpace();
                }
                copy.write(target, offset, count);
            }
            return count;
        }

        private void requireFreeSpace() throws IOException {
            long usableBytes = file.getUsableSpace();
            if (usableBytes < minFreeBytes) {
                throw new IOException("not enough disk space to receive the snapshot: " + usableBytes
                        + " bytes left in " + file.getParent());
            }
        }

        /** The caller closes the source. */
        @Override
        public void close() {}
    }
}
