package dev.praetor.server;

import dev.praetor.consensus.jraft.StoredState;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Gives commands access to a server's Raft data without starting the server. All methods block. */
public final class ServerData {
    private ServerData() {}

    /** Returns the absolute path of the Raft files in a data directory, or throws if it is not a server's. */
    public static Path raftDirectory(Path dataDirectory) throws IOException {
        Path directory = readable(dataDirectory).resolve(ConsensusFactories.DIRECTORY);
        if (!Files.isDirectory(directory)) {
            throw new IOException(dataDirectory + " is not the data directory of a Praetor server");
        }
        readable(directory);
        return directory;
    }

    /** Reads the state in a data directory, or in a directory that a repair has set aside. */
    public static StoredState read(Path source) throws IOException {
        boolean setAside = !Files.exists(source.resolve(ConsensusFactories.DIRECTORY))
                && (Files.exists(source.resolve(RaftFiles.LOG)) || Files.exists(source.resolve(RaftFiles.SNAPSHOTS)));
        return StoredState.read(setAside ? readable(source) : raftDirectory(source), ServerNode.FIRST_INDEX_OFFSET);
    }

    /** Returns the real paths of a source for {@link #read}, and of the data directory and Raft files that it belongs to. */
    public static List<Path> directoriesOf(Path source) throws IOException {
        Path real = readable(source);
        Path raft = real.resolve(ConsensusFactories.DIRECTORY);
        if (Files.exists(raft)) {
            return List.of(real, raft.toRealPath());
        }
        return Stream.of(
                        real,
                        real.resolve("..").normalize(),
                        real.resolve("../..").normalize())
                .filter(each -> each.equals(real) || Files.exists(each.resolve("node-id")))
                .toList();
    }

    /** Without this check, a directory of another user would look empty. */
    private static Path readable(Path directory) throws IOException {
        try (DirectoryStream<Path> _ = Files.newDirectoryStream(directory)) {
            return directory.toRealPath();
        } catch (AccessDeniedException denied) {
            throw new IOException(
                    directory + ": permission denied; run this command as the server's user or as root", denied);
        }
    }
}
