package dev.praetor.model.request;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * One step of a snapshot restore. The snapshot is replicated through the log in chunks and takes effect with the last
 * one. Consul has no such command.
 *
 * @param id unique to each restore
 * @param op {@link #BEGIN}, {@link #RECORDS}, {@link #PART}, {@link #COMMIT} or {@link #ABORT}
 * @param sequence numbers the steps from 0, to detect gaps and duplicates
 * @param data the state header for {@code BEGIN}; whole records for {@code RECORDS}; for {@code PART}, a fragment of an
 *     oversized record that a later {@code RECORDS} completes; for a takeover's {@code COMMIT}, {@link #KEEP_INDEXES};
 *     otherwise null
 */
@GoStruct("RestoreRequest")
public record RestoreRequest(
        @Key("ID") String id,
        String op,
        @Unsigned long sequence,
        @Nullable Bytes data) {

    public static final String BEGIN = "begin";
    public static final String RECORDS = "records";
    public static final String PART = "part";
    public static final String COMMIT = "commit";
    public static final String ABORT = "abort";

    /** Tells {@link #COMMIT} that the indexes that clients know stay valid. */
    public static final Bytes KEEP_INDEXES = Bytes.of("keep-indexes");

    /**
     * Marks a recovery from lost quorum: keeps the data and skips {@link #SKIPPED_INDEXES}. Releases before 0.4.0
     * lack this step, so they can receive its result only as part of a Raft snapshot.
     */
    public static final RestoreRequest RECOVERY = new RestoreRequest("", "recovery", 0, null);

    /**
     * The number of indexes to skip when writes may have been lost. Clients may have seen the indexes of those writes,
     * which therefore must not be used again.
     */
    public static final long SKIPPED_INDEXES = 100_000_000;
}
