package dev.praetor.server.recovery;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.snapshot.StateArchive;
import dev.praetor.state.StateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves a restorable snapshot in the data directory when this server may hold the only copy of the data. Blocks. */
record LastCopy(ServerContext context, Path dataDirectory) {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    Path directory() {
        return dataDirectory.toAbsolutePath().resolve("recovery");
    }

    Path save(StateSnapshot state) throws IOException {
        String name = "consul-" + TimeUnit.MILLISECONDS.toNanos(context.clock().wallMillis()) + ".snap";
        new LocalDestination(directory()).store(name, StateArchive.of(state, context.consensus(), context.clock()));
        return directory().resolve(name);
    }

    /** Call before Raft stops. A sole voter with damaged files still has its state in memory, and nobody else does. */
    void saveIfDamaged() {
        Consensus consensus = context.consensus();
        if (consensus.storage().phase() != StorageStatus.Phase.WAITING
                || consensus.members().stream().filter(Member::voter).count() != 1
                || consensus.stats().appliedIndex() == 0) {
            return;
        }
        try {
            LOG.atWarn()
                    .addKeyValue("path", save(consensus.snapshot()))
                    .log("saved this server's state from memory, because no other voter has it; \"snapshot restore\""
                            + " reads the file");
        } catch (IOException | MemoryLimitException cause) {
            LOG.error("failed to save this server's state in {}: {}", directory(), cause.getMessage());
        }
    }
}
