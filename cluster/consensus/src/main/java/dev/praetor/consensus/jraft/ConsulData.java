package dev.praetor.consensus.jraft;

import dev.praetor.consensus.ConsensusStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a server from starting an empty cluster in a data directory that holds Consul's Raft state. */
public final class ConsulData {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private ConsulData() {}

    /**
     * Checks a data directory before the server creates its own files there.
     *
     * @throws ConsensusStartException if it holds Consul's Raft state and Praetor has never used it
     */
    public static void checkUnused(JRaftSettings settings) {
        if (!Files.exists(settings.directory())) {
            check(settings, true);
        }
    }

    /**
     * Rejects the start of a new member next to Consul's Raft state. A member that already has its own data only logs a
     * warning, because it may have run there before.
     *
     * @param isNew whether the member has neither a log nor a snapshot
     */
    static void check(JRaftSettings settings, boolean isNew) {
        Path raft = settings.peersDirectory();
        if (!Files.exists(raft.resolve("raft.db"))
                && !hasFiles(raft.resolve("wal"))
                && !hasFiles(raft.resolve("snapshots"))) {
            return;
        }
        if (isNew) {
            throw new ConsensusStartException(
                    raft + " holds Consul's Raft data, which Praetor cannot read; refusing to start without that data."
                            + " Save a snapshot with Consul, move that directory aside, and restore the snapshot in"
                            + " Praetor (see docs/migrate/snapshot.md)",
                    null);
        }
        LOG.atWarn()
                .addKeyValue("path", raft)
                .log("ignoring Consul's Raft data, because this server has its own; if data is missing, migrate it"
                        + " with a snapshot (see docs/migrate/snapshot.md), and otherwise move that directory"
                        + " aside");
    }

    private static boolean hasFiles(Path directory) {
        try (Stream<Path> entries = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return entries.findAny().isPresent();
        } catch (IOException unreadable) {
            // Consul may have run as another user.
            return true;
        }
    }
}
