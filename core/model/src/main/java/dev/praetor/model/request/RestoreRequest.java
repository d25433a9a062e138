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
     * Marks a recovery from lost quorum: keeps the data and skips {@linkplain #indexesToSkip indexes}.
     */
    public static final RestoreRequest RECOVERY = new RestoreRequest("", "recovery", 0, null);

    /** The number of indexes to skip once they exceed 32 bits, and in every recovery before cluster version 5. */
    public static final long SKIPPED_INDEXES = 100_000_000;

    /**
     * Returns how many indexes to skip after this one when writes may have been lost. Clients may have seen the indexes of
     * those writes, so they should not be used again. But some clients decode an index as a signed 32-bit number, which
     * matters more. The skip therefore starts at about 16 million, and shrinks with the square of the remaining room: no
     * number of skips uses that up, and a thousand leave a ninth of it for writes. The state machine depends on this result.
     */
    public static long indexesToSkip(@Unsigned long index) {
        long room = Integer.MAX_VALUE - index;
        return room < 0 ? SKIPPED_INDEXES : (room * room) >> 38;
    }
}
