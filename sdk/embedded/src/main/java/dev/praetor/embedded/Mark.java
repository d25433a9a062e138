package dev.praetor.embedded;

import dev.praetor.consensus.Consensus;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;

/**
 * A checkpoint of the cluster's data and clock. It is serialized on the first restore, because many tests never
 * restore it. Not thread-safe.
 */
final class Mark {

    private final StateSnapshot state;
    private final Duration wallOffset;
    private byte[] serialized = {};

    Mark(StateSnapshot state, Duration wallOffset) {
        this.state = state;
        this.wallOffset = wallOffset;
    }

    /**
     * Restores the data through the Raft log, like a snapshot restore. Blocks until it is done.
     *
     * @param leader the leader's log
     */
    void restore(Consensus leader, AdvanceableClock clock) {
        clock.setWallOffset(wallOffset);
        try {
            if (serialized.length == 0) {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                StateStreamWriter.write(state, out);
                serialized = out.toByteArray();
            }
            new RestoreProposals(leader, leader.leadership().term())
                    .restore(UUID.randomUUID().toString(), new ByteArrayInputStream(serialized));
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
