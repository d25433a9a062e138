package dev.praetor.server.endpoint.kv;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyReads;

/**
 * Lets a check-and-set use the {@code X-Consul-Index} of a key that a restore or takeover brought in.
 *
 * <p>In Consul, that header equals the key's {@code ModifyIndex}, and some clients use it for their next write. Until the feature
 * {@code key-indexes} is used, Praetor reports the index of the restore instead. That index means "unchanged since the
 * restore", so the leader replaces it with the key's own. A write in between makes the check fail, as it should.
 */
public final class RestoredCas {

    private RestoredCas() {}

    /** Returns the entry to propose for a write. */
    public static DirEntry translate(DirEntry written, StateSnapshot state) {
        if (state.floor() == 0 || written.raftIndex().modifyIndex() != state.floor()) {
            return written;
        }
        DirEntry stored = KeyReads.get(state, written.key());
        if (stored == null || stored.raftIndex().modifyIndex() >= state.floor()) {
            return written;
        }
        return DirEntryBuilder.from(written)
                .raftIndex(new RaftIndex(
                        written.raftIndex().createIndex(), stored.raftIndex().modifyIndex()))
                .build();
    }
}
